package dev.synod.partitioning.placement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.partitioning.cluster.Cluster;
import dev.synod.partitioning.cluster.Member;
import dev.synod.testing.Large;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What users do with a scheme: they have a key, and want its server. */
class PlacementTest {

  private static final Cluster TWELVE = Cluster.of(12);
  private static final int USERS = 100_000;

  static Stream<Placement> schemes() {
    return Stream.of(
        new Ring(TWELVE, Ring.DEFAULT_VIRTUAL_NODES, 1),
        new Rendezvous(TWELVE, 1),
        new Jump(TWELVE),
        new Maglev(TWELVE, Maglev.SMALL_TABLE, 1),
        new Modulo(TWELVE),
        new WrittenForEarlierVersions(TWELVE));
  }

  @ParameterizedTest
  @MethodSource("schemes")
  @Large
  void usersWithConsecutiveNumbersAreOnAllMembers(Placement scheme) {
    Map<Member, Integer> numbers = new HashMap<>();
    Map<Member, Integer> names = new HashMap<>();
    LongStream.range(0, USERS)
        .forEach(user -> {
          numbers.merge(scheme.memberOf(user), 1, Integer::sum);
          names.merge(scheme.memberOf("user-" + user), 1, Integer::sum);
        });

    for (Map<Member, Integer> counts : List.of(numbers, names)) {
      assertThat(counts).hasSize(TWELVE.size());
      assertThat(counts.values()).allMatch(count -> count < 1.5 * USERS / TWELVE.size());
    }
  }

  @ParameterizedTest
  @MethodSource("schemes")
  void allReplicasOfAKeyBeginWithItsMember(Placement scheme) {
    byte[] key = "Straße 7".getBytes(UTF_8);

    assertThat(scheme.membersOf("Straße 7", 3))
        .hasSize(3)
        .doesNotHaveDuplicates()
        .startsWith(scheme.memberOf("Straße 7"))
        .isEqualTo(scheme.membersOf(key, 3));
    assertThat(scheme.memberOf(key)).isEqualTo(scheme.memberOf("Straße 7"));
    assertThat(scheme.membersOf(7, 2)).hasSize(2).startsWith(scheme.memberOf(7));
  }

  /** A scheme of a user's own, which implements only what the interface had at first. */
  @SuppressWarnings("deprecation") // as programs of that time do
  private record WrittenForEarlierVersions(Cluster cluster) implements Placement {

    @Override
    public int primary(long point) {
      return new Modulo(cluster).primary(point);
    }

    @Override
    public int[] replicas(long point, int replicas) {
      return new Modulo(cluster).replicas(point, replicas);
    }
  }
}
