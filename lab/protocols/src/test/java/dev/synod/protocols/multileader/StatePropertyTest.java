package dev.synod.protocols.multileader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Deployment;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import dev.synod.protocols.multileader.MultiLeader.Conflicts;
import dev.synod.testing.Large;
import dev.synod.time.hybrid.HybridLogicalClock;
import dev.synod.time.vector.Dot;
import dev.synod.time.vector.VectorClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replicas that get updates one by one or by comparing themselves, against what the plain
 * definitions say of the updates that each has.
 */
@Large
class StatePropertyTest {

  private static final int CASES = 500;
  private static final int STEPS = 80;
  private static final int MEMBERS = 3;
  private static final List<String> KEYS = List.of("a", "b");

  private final List<CausalReplica> replicas = new ArrayList<>();
  private final List<HybridLogicalClock> clocks = new ArrayList<>();
  private final List<SessionContext> sessions = new ArrayList<>();
  private final List<Update> updates = new ArrayList<>();
  private long now;

  private void begin(Conflicts conflicts) {
    List<NodeId> members = new ArrayList<>();
    for (int number = 0; number < MEMBERS; number++) {
      members.add(new NodeId(number));
    }
    MultiLeader config =
        new MultiLeader(new Deployment(members, List.of(), 1_000, 0), 1, 1, conflicts, 4, 5);
    replicas.clear();
    clocks.clear();
    sessions.clear();
    updates.clear();
    for (int number = 0; number < MEMBERS; number++) {
      CausalReplica replica = new CausalReplica(config, new Outbox());
      replica.restore(List.of());
      replicas.add(replica);
      int skew = 3 * number;
      clocks.add(new HybridLogicalClock(() -> now + skew, Duration.ofDays(1)));
      sessions.add(SessionContext.NONE);
    }
  }

  private static Operation operation(Conflicts conflicts, SplittableRandom random) {
    String key = KEYS.get(random.nextInt(KEYS.size()));
    Value value = Value.of(random.nextInt(4));
    return switch (conflicts) {
      case LAST_WRITER, KEEP -> new Operation.Write(key, value);
      case MERGE_SETS -> new Operation.Apply(key, random.nextBoolean() ? "add" : "remove", value);
      case MERGE_COUNTERS -> new Operation.Apply(key, "add", value);
    };
  }

  private void write(int member, Operation operation) {
    CausalReplica replica = replicas.get(member);
    State state = replica.written(operation.key());
    Change change = state.change(operation, sessions.get(member), clocks.get(member));
    assertThat(change).isNotNull();
    long origin = Update.origin(new NodeId(member), 1);
    VectorClock clock =
        state.basis().merge(sessions.get(member).clock()).merge(replica.logged()).increment(origin);
    Update update =
        new Update(new Dot(origin, clock.counter(origin)), clock, operation.key(), change);
    updates.add(update);
    replica.store(update);
    sessions.set(member, sessions.get(member).then(state.seen(update)));
  }

  private void compare(int member, CausalReplica other) {
    CausalReplica replica = replicas.get(member);
    replica.learn(other.changedSince(replica.known()), other.known());
  }

  @ParameterizedTest
  @EnumSource
  void aStateIsWhatItsUpdatesSay(Conflicts conflicts) {
    for (int seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      begin(conflicts);
      for (int step = 0; step < STEPS; step++) {
        now += random.nextInt(3);
        int member = random.nextInt(MEMBERS);
        CausalReplica replica = replicas.get(member);
        switch (random.nextInt(6)) {
          case 0, 1 -> write(member, operation(conflicts, random));
          case 2 -> compare(member, replicas.get(random.nextInt(MEMBERS)));
          case 3 -> {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            sessions.set(member, sessions.get(member).then(replica.shown(key).seen(key)));
          }
          default -> updates.stream().filter(replica::isNext).findFirst().ifPresent(replica::store);
        }
        replica.flushed(Long.MAX_VALUE);
        for (String key : KEYS) {
          assertThat(replica.shown(key).value())
              .as("seed %d, step %d", seed, step)
              .isEqualTo(expected(conflicts, key, replica.known()));
        }
      }
    }
  }

  private Value expected(Conflicts conflicts, String key, VectorClock known) {
    List<Update> here =
        updates.stream()
            .filter(update -> update.key().equals(key) && known.contains(update.dot()))
            .toList();
    return switch (conflicts) {
      case LAST_WRITER ->
          here.stream()
              .max(
                  Comparator.comparing((Update one) -> ((Change.Write) one.change()).time())
                      .thenComparing(one -> one.dot().node()))
              .map(one -> ((Change.Write) one.change()).value())
              .orElse(Value.NIL);
      case MERGE_COUNTERS ->
          Value.of(here.stream().mapToLong(one -> ((Change.Increase) one.change()).by()).sum());
      case KEEP -> {
        List<Value> left = left(here);
        yield left.isEmpty()
            ? Value.NIL
            : left.size() == 1 ? left.getFirst() : new Value.Sequence(left);
      }
      case MERGE_SETS -> new Value.Sequence(left(here).stream().distinct().toList());
    };
  }

  /** The values that no update took away. */
  private static List<Value> left(List<Update> updates) {
    Set<Dot> gone = new HashSet<>();
    updates.forEach(update -> gone.addAll(((Change.Replace) update.change()).seen()));
    List<Value> left = new ArrayList<>();
    updates.stream()
        .filter(update -> !gone.contains(update.dot()))
        .sorted(
            Comparator.comparingLong((Update one) -> one.dot().node())
                .thenComparingLong(one -> one.dot().counter()))
        .forEach(update -> {
          Value value = ((Change.Replace) update.change()).value();
          if (value != null) {
            left.add(value);
          }
        });
    return left;
  }
}
