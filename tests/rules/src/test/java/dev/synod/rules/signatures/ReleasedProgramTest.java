package dev.synod.rules.signatures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.election.ElectionOptions;
import dev.synod.patterns.election.Leader;
import dev.synod.patterns.election.LeaderElection;
import dev.synod.patterns.election.Term;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.ActionResult;
import dev.synod.patterns.idempotency.Failure;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Fingerprint;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyOptions;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.idempotency.Outcome;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Claim;
import dev.synod.patterns.lease.ClaimResult;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.SeveralKeys.Answer;
import dev.synod.stores.etcd.EtcdStore;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.mariadb.MariadbStore;
import dev.synod.stores.postgres.PostgresOptions;
import dev.synod.stores.postgres.PostgresSchema;
import dev.synod.stores.postgres.PostgresStore;
import dev.synod.stores.redis.RedisStore;
import dev.synod.stores.zookeeper.ZooKeeperStore;
import dev.synod.testing.Large;
import io.etcd.jetcd.Client;
import io.lettuce.core.RedisURI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/**
 * A program as it could be written on the day of the release. What it uses may grow, but this file
 * compiles as it is: nothing in it is changed to please a new version.
 */
@SuppressWarnings("deprecation") // A released program keeps the names that it was written with.
class ReleasedProgramTest {

  private static final Duration LEASE = Duration.ofSeconds(30);

  private final List<String> seen = new ArrayList<>();
  private final Leases leases =
      new Leases(
          new Counting(new MemoryStore(() -> Instant.EPOCH)),
          new JvmHost(),
          event -> seen.add(event.getClass().getSimpleName()),
          LeaseOptions.USUAL);

  /** A store of the application's own, with no more than it had to have. */
  private record Counting(CoordinationStore store) implements CoordinationStore {
    @Override
    public Capabilities capabilities() {
      return store.capabilities();
    }

    @Override
    public Result apply(Operation operation) {
      return store.apply(operation);
    }

    @Override
    public Optional<Entry> read(String key) {
      return store.read(key);
    }

    @Override
    public int cleanUp(int limit) {
      return store.cleanUp(limit);
    }

    @Override
    public void close() {
      store.close();
    }
  }

  @Test
  @Large
  void locksAreTakenAndReleased() throws InterruptedException {
    DistributedLock locks = new DistributedLock(leases, Purpose.EFFICIENCY);

    String sold = locks.executeWithLock("stock", LEASE, handle -> "under " + handle.token());

    assertThat(sold).startsWith("under ");
    assertThat(locks.tryAcquire("stock", LEASE).orElseThrow().release()).isTrue();
    assertThat(seen).contains("LockAcquired", "LockReleased");
  }

  @Test
  void aLeaderIsElected() throws InterruptedException {
    LeaderElection election = new LeaderElection(leases, "region", "a", ElectionOptions.USUAL);
    try (Term term = election.tryLead(seen::add).orElseThrow()) {
      Leader leader = election.leader().orElseThrow();
      assertThat(leader).isEqualTo(new Leader("a", term.epoch(), leader.leaseLeft()));
    }
  }

  @Test
  void aRequestTakesEffectOnce() throws InterruptedException {
    Idempotency idempotency =
        new Idempotency(leases, IdempotencyOptions.USUAL, FailureClassifier.cautious());
    for (String expected : List.of("paid", "paid again")) {
      Outcome<String> outcome =
          idempotency.execute(
              new IdempotencyScope("acme", "pay"),
              new IdempotencyKey("4711"),
              Fingerprint.of(Bytes.utf8("12 EUR")),
              ResultCodec.text(),
              context -> new ActionResult.Definite<>("paid"));
      assertThat(told(outcome)).isEqualTo(expected);
    }
  }

  /** A new case would leave this without an answer. */
  private static String told(Outcome<String> outcome) {
    return switch (outcome) {
      case Outcome.Completed<String>(String value, boolean replayed) ->
          replayed ? value + " again" : value;
      case Outcome.Failed<String>(Failure failure, boolean replayed) -> failure.message();
      case Outcome.ResultNotKept<String>(long bytes) -> bytes + " bytes";
      case Outcome.Retry<String>(String reason) -> reason;
      case Outcome.Unresolved<String>(String reason) -> reason;
      case Outcome.InProgress<String>(Duration left) -> "in " + left;
      case Outcome.Mismatched<String>() -> "another request";
      case Outcome.Unavailable<String>(String reason) -> reason;
    };
  }

  @Test
  void operationsSayWhatBecameOfThem() {
    CoordinationStore store = new MemoryStore(() -> Instant.EPOCH);
    Operation claim = Operation.claim("key", leases.nonce(), Bytes.EMPTY, LEASE, LEASE);

    assertThat(held(store.apply(claim))).isTrue();
    assertThat(count(store.severalKeys().orElseThrow().applyAll(List.of(claim)))).isEqualTo(1);
  }

  private static boolean held(Result result) {
    return switch (result) {
      case Result.Applied(Entry entry) -> entry.held();
      case Result.Refused(Optional<Entry> entry) -> entry.isPresent();
      case Result.Unknown(String reason) -> reason.isEmpty();
    };
  }

  private static int count(Answer answer) {
    return switch (answer) {
      case Answer.AllApplied(List<Entry> entries) -> entries.size();
      case Answer.NoneApplied(int index, Optional<Entry> entry) -> -index;
      case Answer.Unknown(String reason) -> -1;
    };
  }

  @Test
  void claimsAndEventsAreToldApart() throws InterruptedException {
    Claim claim = Claim.of("stock", "lock/stock", LEASE, LEASE);

    assertThat(told(leases.claim(claim, leases.deadline()))).isEqualTo("granted");
    assertThat(told(new Event.Replayed("pay"))).isEqualTo("pay");
  }

  private static String told(ClaimResult result) {
    return switch (result) {
      case ClaimResult.Granted granted -> "granted";
      case ClaimResult.Refused refused -> "refused";
      case ClaimResult.Unknown(String reason) -> reason;
    };
  }

  private static String told(Event event) {
    return switch (event) {
      case Event.LockAcquired lock -> lock.resource();
      case Event.LockTimedOut lock -> lock.resource();
      case Event.LeaseRenewed lease -> lease.resource();
      case Event.LeaseLost lease -> lease.resource();
      case Event.LockReleased lock -> lock.resource();
      case Event.StaleTokenRefused refused -> refused.resource();
      case Event.Elected elected -> elected.election();
      case Event.LeadershipEnded ended -> ended.election();
      case Event.ActionCompleted action -> action.scope();
      case Event.ActionReleased action -> action.scope();
      case Event.OutcomeUnknown unknown -> unknown.scope();
      case Event.Replayed replayed -> replayed.scope();
      case Event.Conflicted conflicted -> conflicted.scope();
      case Event.FingerprintMismatched mismatched -> mismatched.scope();
      case Event.StoreUncertain uncertain -> uncertain.key();
    };
  }

  /** How stores are opened; no server is asked here. */
  interface Engines {
    static List<CoordinationStore> all(DataSource source, Path file, Client etcd) {
      PostgresSchema.create(source);
      MariadbStore.createSchema(source);
      return List.of(
          H2Store.open(file, Durability.POWER_LOSS),
          H2Store.over(source, Durability.PROCESS_CRASH),
          PostgresStore.over(source, PostgresOptions.USUAL.withHints()),
          MariadbStore.over(source),
          RedisStore.open(
              RedisURI.create("redis://localhost"),
              dev.synod.stores.redis.Settings.in("app").withPatience(LEASE)),
          EtcdStore.over(etcd, "app/", LEASE),
          ZooKeeperStore.open("localhost", dev.synod.stores.zookeeper.Settings.at("/app")));
    }
  }
}
