package dev.synod.stores.redis;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.synod.fixtures.RedisServer;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.Integration;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that makes room for new keys by forgetting old ones. */
@Integration
class EvictionTest {

  private static final int LOCKS = 100;

  /** Together twice as much as the server may have. */
  private static final int OTHERS = 1_000;

  private static final String LONG_VALUE = "x".repeat(10_000);
  private static final int HOUR = 3_600;

  private static RedisServer engine;

  @BeforeAll
  static void start() {
    engine = RedisServer.start("--maxmemory", "5mb");
  }

  @AfterAll
  static void stop() {
    engine.close();
  }

  private static void policy(String policy) {
    engine.operate(commands -> commands.configSet("maxmemory-policy", policy));
  }

  @ParameterizedTest
  @ValueSource(strings = {"volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl"})
  void heldLocksStayWhileKeysWithAnExpirationAreEvicted(String policy) {
    policy(policy);
    try (RedisStore store = RedisStore.open(engine.uri(), Settings.in(policy))) {
      for (int lock = 0; lock < LOCKS; lock++) {
        assertThat(store.apply(claim("lock/" + lock, lock))).isInstanceOf(Result.Applied.class);
      }

      assertThat(engine.operate(EvictionTest::fill)).isLessThan(OTHERS);

      List<Entry> locks = store.byKey("lock/", "", LOCKS + 1);
      assertThat(locks).hasSize(LOCKS).allMatch(Entry::held);
      assertThat(store.apply(claim("one more", 1))).isInstanceOf(Result.Applied.class);
    }
  }

  /** Tells how many of the keys that it wrote are left. */
  private static long fill(RedisCommands<String, String> commands) {
    for (int other = 0; other < OTHERS; other++) {
      commands.setex("other " + other, HOUR, LONG_VALUE);
    }
    return commands.keys("other *").size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"allkeys-lru", "allkeys-lfu", "allkeys-random"})
  void aServerThatForgetsHeldKeysIsRefused(String policy) {
    policy(policy);
    refused("evicting", policy + ", but the store requires noeviction or volatile-*");
  }

  @Test
  void aStoreWithAKeyThatExpiresIsRefused() {
    policy("noeviction");
    try (RedisStore store = RedisStore.open(engine.uri(), Settings.in("expiring"))) {
      store.apply(claim("key", 1));
    }
    engine.operate(commands -> commands.expire("{expiring}:state", HOUR));

    refused("expiring", "{expiring}:state has an expiration");
    engine.operate(commands -> commands.persist("{expiring}:state"));
    RedisStore.open(engine.uri(), Settings.in("expiring")).close();
  }

  private static void refused(String namespace, String message) {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> RedisStore.open(engine.uri(), Settings.in(namespace)).close())
        .withMessageContaining(message)
        .satisfies(failure -> assertThat(failure.isTransient()).isFalse());
  }
}
