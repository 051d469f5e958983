package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.synod.testing.Large;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

/** What the guides state about Spring's caches. */
@Large
class CacheFactsTest extends LibraryFacts {

  @Test
  void cacheEvictDoesNotWaitForTheCallersCommit(
      @Autowired CacheManager caches, @Autowired TemptingRepairs.CacheAfterCommit editor) {
    Cache cache = caches.getCache("descriptions");
    cache.put("hat", "red");
    inTransaction(() -> {
      editor.evict("hat", "blue");
      assertThat(cache.get("hat")).isNull();
    });
  }

  @Test
  void aTransactionAwareCacheDefersEvictButNotEvictIfPresent() {
    Cache cache = new TransactionAwareCacheDecorator(new ConcurrentMapCache("colors"));
    cache.put("hat", "red");
    cache.put("cap", "red");
    inTransaction(() -> {
      cache.evict("hat");
      cache.evictIfPresent("cap");
      assertThat(cache.get("hat")).isNotNull();
      assertThat(cache.get("cap")).isNull();
    });
    assertThat(cache.get("hat")).isNull();
  }

  @Test
  void theDefaultCacheStoresNullUntilTheInsertEvicts(
      @Autowired CacheManager caches, @Autowired Catalog catalog) {
    assertThat(caches.getCache("descriptions")).isInstanceOf(ConcurrentMapCache.class);
    assertThat(catalog.description("scarf")).isNull();
    other.update("insert into product values ('scarf', 'red', 0)");
    assertThat(catalog.description("scarf")).isNull();
    caches.getCache("descriptions").evict("scarf");
    assertThat(catalog.description("scarf")).isEqualTo("red");
  }

  @EnableCaching
  static class Caching {}

  @Test
  void withoutACacheLibraryTheCacheIsLocal() {
    new ApplicationContextRunner()
        .withClassLoader(new FilteredClassLoader(Caffeine.class))
        .withUserConfiguration(Caching.class)
        .withConfiguration(AutoConfigurations.of(CacheAutoConfiguration.class))
        .run(application -> assertThat(application).hasSingleBean(ConcurrentMapCacheManager.class));
  }

  @Test
  void aValueThatIsRolledBackStaysCached(@Autowired Catalog catalog) {
    other.update("insert into product values ('sock', 'red', 0)");
    readAndRollBack(catalog, "sock", () -> catalog.describe("sock", "blue"));
    assertThat(catalog.description("sock")).isEqualTo("blue");
  }

  private void readAndRollBack(Catalog catalog, String item, Runnable write) {
    transactions.executeWithoutResult(status -> {
      write.run();
      assertThat(catalog.description(item)).isEqualTo("blue");
      status.setRollbackOnly();
    });
  }

  @Test
  void anIncrementedVersionInTheKeyServesARolledBackValue() {
    Catalog catalog = bean(Catalog.Repaired.class);
    String describe = "update product set description = ?, version = version + 1";
    other.update("insert into product values ('vest', 'red')");
    readAndRollBack(catalog, "vest", () -> jdbc.update(describe, "blue"));
    jdbc.update(describe, "green");
    assertThat(catalog.description("vest")).isEqualTo("blue");
  }

  @Test
  void aVersionFromASequenceIsNotReusedAfterARollback() {
    Catalog catalog = bean(Catalog.Repaired.class);
    other.update("insert into product values ('coat', 'red')");
    readAndRollBack(catalog, "coat", () -> catalog.describe("coat", "blue"));
    assertThat(catalog.description("coat")).isEqualTo("red");
    catalog.describe("coat", "green");
    assertThat(catalog.description("coat")).isEqualTo("green");
  }

  /** Instances of the faulty catalog, each on a transaction-aware cache that the test chooses. */
  @Nested
  class EvictionAfterCommit {
    private final CacheManager shared = new ConcurrentMapCacheManager();

    @BeforeEach
    void stock() {
      other.update("insert into product values ('hat', 'red')");
    }

    private Catalog instance(CacheManager caches) {
      return instance(caches, () -> {});
    }

    private Catalog instance(CacheManager caches, Runnable betweenLoadAndStore) {
      var catalog =
          new Catalog.Faulty() {
            @Override
            public String description(String item) {
              String loaded = super.description(item);
              betweenLoadAndStore.run();
              return loaded;
            }
          };
      catalog.products = context.getBean(Catalog.Table.class);
      catalog.caches = new TransactionAwareCacheManagerProxy(caches);
      var caching = new CacheInterceptor();
      caching.setCacheOperationSource(new AnnotationCacheOperationSource());
      caching.setCacheManager(catalog.caches);
      caching.afterSingletonsInstantiated();
      var proxy = new ProxyFactory(catalog);
      proxy.addAdvice(caching);
      return (Catalog) proxy.getProxy();
    }

    private void edit(CacheManager caches) {
      inTransaction(() -> instance(caches).describe("hat", "blue"));
    }

    @Test
    void aValueThatIsRolledBackIsNotStored() {
      Catalog catalog = instance(shared);
      readAndRollBack(catalog, "hat", () -> catalog.describe("hat", "blue"));
      assertThat(catalog.description("hat")).isEqualTo("red");
    }

    @Test
    void onlyASharedCacheIsEvictedForOtherInstances() {
      List<Catalog> readers = List.of(instance(new ConcurrentMapCacheManager()), instance(shared));
      readers.forEach(reader -> reader.description("hat"));
      edit(shared);
      assertThat(readers.stream().map(reader -> reader.description("hat")))
          .containsExactly("red", "blue");
    }

    @Test
    void aSlowReaderDefeatsASharedCacheAndASecondEviction() {
      Runnable editAndEvictAgain =
          () -> {
            edit(shared);
            shared.getCache("descriptions").evict("hat");
          };
      instance(shared, editAndEvictAgain).description("hat");
      assertThat(instance(shared).description("hat")).isEqualTo("red");
    }

    @Test
    void aTtlLimitsHowLongTheSlowReadersValueStays() {
      Duration ttl = Duration.ofMinutes(5);
      var nowNanos = new AtomicLong();
      var caches = new CaffeineCacheManager();
      caches.setCaffeine(Caffeine.newBuilder().expireAfterWrite(ttl).ticker(nowNanos::get));
      instance(caches, () -> edit(caches)).description("hat");
      nowNanos.set(ttl.minusSeconds(1).toNanos());
      assertThat(instance(caches).description("hat")).isEqualTo("red");
      nowNanos.set(ttl.plusSeconds(1).toNanos());
      assertThat(instance(caches).description("hat")).isEqualTo("blue");
    }
  }
}
