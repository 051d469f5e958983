package dev.synod.stores.postgres;

import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Cases;
import dev.synod.testing.Scaled;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The functions that combine writes, compared with and running beside the released ones. */
@Scaled
@UsesSharedServer
class PostgresCombiningPropertyTest {

  private static final PostgresOptions PATIENT = new PostgresOptions(Duration.ofMinutes(1), false);
  private static final Schema COMBINING = Schema.named("combining");
  private static final Schema RELEASED = Schema.named("released");
  private static final int KEYS = 6;

  private static HikariDataSource pool;

  @BeforeAll
  static void createDatabase() {
    pool = SharedEngine.pool(PostgresMigrationTest.newDatabase("combining"));
    pool.setConnectionTimeout(60_000);
  }

  @AfterAll
  static void closePool() {
    pool.close();
  }

  @Test
  void aGroupHasTheResultsOfItsOperationsAlone() {
    PostgresSchema.create(pool, COMBINING);
    PostgresSchema.create(pool, RELEASED, PostgresSchema.source());
    String clock =
        "create or replace function %s.synod_now() returns bigint language sql volatile"
            + " as 'select micros from clock';";
    StoreDatabase.execute(
        pool,
        "create table clock as select 100000::bigint as micros;"
            + clock.formatted("combining")
            + clock.formatted("released"));
    HeldUpStore held = new HeldUpStore(pool, PATIENT, COMBINING);
    PostgresStore reference = PostgresStore.over(pool, PATIENT, RELEASED);
    SplittableRandom random = new SplittableRandom(1);
    Map<String, Operation> last = new TreeMap<>();
    int shared = 0;
    for (int round = 0; round < Cases.of(150, 5_000); round++) {
      // The clock also stands still and goes back, which puts revisions and the floor ahead of it.
      StoreDatabase.execute(pool, "update clock set micros = micros + " + step(random));
      List<Operation> group = new ArrayList<>();
      for (int key = 0; key < KEYS; key++) {
        if (random.nextBoolean()) {
          group.add(
              last.compute("k" + key, (k, before) -> next(k, before, reference.read(k), random)));
        }
      }

      List<Result> results = held.together(group.toArray(Operation[]::new));

      shared += held.roundTrips() < group.size() ? 1 : 0;
      assertThat(results)
          .as("round %d: %s", round, group)
          .isEqualTo(group.stream().map(reference::apply).toList());
      if (random.nextInt(3) == 0) {
        assertThat(held.store().cleanUp(KEYS)).isEqualTo(reference.cleanUp(KEYS));
      }
      assertThat(held.store().byKey("", "", KEYS)).isEqualTo(reference.byKey("", "", KEYS));
    }
    assertThat(shared).as("groups that saved a round trip").isGreaterThan(30);
  }

  private static long step(SplittableRandom random) {
    return switch (random.nextInt(12)) {
      case 0 -> -7_000;
      case 1 -> 0;
      default -> 1_000 * random.nextInt(1, 3);
    };
  }

  private static Operation next(
      String key, Operation before, Optional<Entry> entry, SplittableRandom random) {
    int kind = random.nextInt(12);
    if (kind == 0 && before != null) {
      return before;
    }
    long number = random.nextLong();
    if (kind == 1 && entry.isPresent()) {
      return Operation.release(entry.get(), nonce(number));
    }
    Guard guard =
        kind > 8 || entry.isEmpty()
            ? Guard.absent()
            : new Guard.Owner(
                kind == 2 ? nonce(0) : entry.get().nonce(),
                entry.get().revision() + (kind == 3 ? 1 : 0));
    Mutation put =
        new Mutation.Put(
            random.nextBoolean() ? Bytes.EMPTY : Bytes.utf8("value " + number),
            Duration.ofMillis(random.nextInt(1, 7)),
            Duration.ofMillis(random.nextInt(2)));
    return new Operation(key, nonce(number), guard, put);
  }

  /** The groups of two instances overlap in their keys, and a third instance does not combine. */
  @Test
  void eachRequestRunsOnceAcrossInstancesOfBothKinds() throws Exception {
    PostgresSchema.create(pool, Schema.DEFAULT, PostgresSchema.source());
    List<Idempotency> instances = new ArrayList<>();
    for (int instance = 0; instance < 3; instance++) {
      instances.add(Idempotency.over(PostgresStore.over(pool, PATIENT)));
      PostgresSchema.create(pool);
    }
    AtomicIntegerArray runs = new AtomicIntegerArray(Cases.of(120, 20_000));
    List<Callable<Void>> clients = new ArrayList<>();
    for (int client = 0; client < 12; client++) {
      Idempotency instance = instances.get(client % 3);
      int first = client / 3;
      clients.add(() -> request(instance, first, runs));
    }

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> client : threads.invokeAll(clients)) {
        client.get();
      }
    }

    for (int key = 0; key < runs.length(); key++) {
      assertThat(runs.get(key)).as("runs of request %d", key).isOne();
    }
  }

  private static Void request(Idempotency instance, int first, AtomicIntegerArray runs)
      throws InterruptedException {
    IdempotencyScope scope = new IdempotencyScope("acme", "order");
    for (int number = first; number < runs.length(); number += 4) {
      int key = number;
      Outcome<String> outcome;
      do {
        outcome =
            instance.run(
                scope,
                new IdempotencyKey("key-" + key),
                "request",
                () -> key + " ran " + runs.incrementAndGet(key));
      } while (outcome instanceof Outcome.InProgress);
      assertThat(outcome)
          .isIn(
              new Outcome.Completed<>(key + " ran 1", false),
              new Outcome.Completed<>(key + " ran 1", true));
    }
    return null;
  }
}
