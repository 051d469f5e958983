package dev.synod.junit.spring;

import dev.synod.junit.run.RunThreads;
import java.lang.reflect.Field;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;
import org.springframework.util.ReflectionUtils;

/**
 * Makes the entries of a Caffeine cache expire in virtual time.
 *
 * <p>The cache works outside the simulation, because its maintenance differs from run to run. Its
 * ticker is therefore replaced with one that advances by the virtual time between two operations,
 * and never goes back when the next run begins.
 */
final class CacheTime {

  private static final String CAFFEINE = "com.github.benmanes.caffeine.cache.";

  private final AtomicLong nanos = new AtomicLong(System.nanoTime());
  private final Cache cache;
  private final boolean virtual;

  CacheTime(Cache cache) {
    this.cache = cache;
    Object entries = cache.getNativeCache();
    boolean caffeine = Reflection.is(entries.getClass(), CAFFEINE + "Cache");
    this.virtual = caffeine || entries instanceof ConcurrentHashMap || cache instanceof NoOpCache;
    if (caffeine) {
      replaceTicker(Reflection.get(entries, "asMap"), nanos);
    }
  }

  private static void replaceTicker(Object map, AtomicLong nanos) {
    for (Field field : Reflection.fields(map)) {
      if (field.getType().getName().equals(CAFFEINE + "Ticker")) {
        MethodInterceptor ticker =
            call -> call.getMethod().getName().equals("read") ? nanos.get() : "virtual time";
        ReflectionUtils.setField(field, map, ProxyFactory.getProxy(field.getType(), ticker));
      }
    }
  }

  /** Brings the cache's time up to that of the run. */
  void advance(RunThreads threads) {
    AtomicLong last = threads.resources().attached(this, AtomicLong.class, AtomicLong::new);
    nanos.addAndGet(threads.now() - last.getAndSet(threads.now()));
    if (!virtual) {
      threads.scope().caveat("expiry in the cache '" + cache.getName() + "', which uses real time");
    }
  }
}
