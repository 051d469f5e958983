package dev.synod.prover.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.core.topology.Delay;
import dev.synod.core.topology.Place;
import dev.synod.core.topology.Topology;
import dev.synod.protocols.pbft.PbftFamily;
import dev.synod.prover.run.Run;
import dev.synod.prover.run.RunSpec;
import dev.synod.simulator.Client;
import dev.synod.simulator.ClientPort;
import dev.synod.simulator.World;
import dev.synod.simulator.WorldSpec;
import dev.synod.simulator.fault.Fault;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.FaultMix;
import dev.synod.simulator.fault.FaultSchedule;
import dev.synod.simulator.fault.MilestoneFault;
import dev.synod.simulator.network.DelayModel;
import dev.synod.simulator.network.Network;
import dev.synod.testing.Cases;
import dev.synod.testing.Large;
import dev.synod.testing.Scaled;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What PBFT costs, and what happens when more members lie than it bears. */
@Scaled
class PbftSimulationTest {

  private static final long MILLI = 1_000_000;
  private static final int SEEDS = Cases.of(8, 15);
  private static final Family PBFT = new PbftFamily();

  /** Four members, of which two lie. */
  private static SwarmScenario twoLiars(FaultMix mix) {
    Settings settings = new Settings(new TreeMap<>(Map.of("byzantine", "2")));
    return new SwarmScenario(PBFT, 4, mix, settings, null);
  }

  private static boolean breaks(SwarmScenario scenario) {
    return IntStream.range(0, SEEDS)
        .anyMatch(seed -> Run.of(scenario.spec(seed)).failure() != null);
  }

  @ParameterizedTest
  @EnumSource(
      value = FaultKind.class,
      names = {"EQUIVOCATION", "FALSE_ANSWER"})
  @Large
  void moreThanFLiarsBreakWhatIsPromised(FaultKind kind) {
    assertThat(breaks(twoLiars(FaultMix.parse(kind.label() + "=100")))).isTrue();
  }

  @Test
  void invariantsThatAreNotCheckedWithMoreThanFLiarsAreNotListed() {
    assertThat(new SwarmScenario(PBFT, 4, FaultMix.all()).guarantees())
        .anyMatch(guarantee -> guarantee.id().equals("backed-by-quorum"));
    assertThat(twoLiars(FaultMix.all()).guarantees())
        .anyMatch(guarantee -> guarantee.id().equals("agreement"))
        .noneMatch(guarantee -> guarantee.id().equals("backed-by-quorum"));
  }

  /** The first runs in which so many members are honest until a milestone. */
  private static Stream<RunSpec> lyingAtMilestones(SwarmScenario scenario, int liars) {
    return LongStream.range(0, 1_000)
        .mapToObj(scenario::spec)
        .filter(spec -> spec.schedule().liars().size() == liars)
        .filter(spec ->
            spec.schedule().faults().stream().anyMatch(MilestoneFault.LieAt.class::isInstance))
        .limit(SEEDS);
  }

  @Large
  @Test
  void oneMemberThatLiesAtMilestonesBreaksNothing() {
    assertThat(lyingAtMilestones(new SwarmScenario(PBFT, 4, FaultMix.all()), 1))
        .hasSize(SEEDS)
        .allMatch(spec -> Run.of(spec).failure() == null);
  }

  @Large
  @Test
  void twoMembersThatLieAtMilestonesBreakWhatIsPromised() {
    Stream<RunSpec> runs = lyingAtMilestones(twoLiars(FaultMix.parse("equivocation=100")), 2);
    assertThat(runs.anyMatch(spec -> Run.of(spec).failure() != null)).isTrue();
  }

  /** Whoever signs for itself alone gains nothing by speaking for others. */
  @Large
  @Test
  void forgeryAloneBreaksNothing() {
    assertThat(breaks(twoLiars(FaultMix.parse("forgery=100")))).isFalse();
  }

  /** Five messages of 10 ms and three syncs of 1 ms, whoever may lie among the others. */
  @Test
  void anOperationTakesFiveMessagesAndThreeSyncs() {
    assertThat(latencyNanos(FaultSchedule.CALM)).isEqualTo(53 * MILLI);
    Fault silent =
        new Fault.Lie(0, Fault.UNTIL_HEALED, new NodeId(3), FaultKind.WITHHOLDING, 1_000_000);
    assertThat(latencyNanos(new FaultSchedule(List.of(silent), MILLI))).isEqualTo(53 * MILLI);
  }

  private static long latencyNanos(FaultSchedule schedule) {
    Place room = new Place("room", "");
    OneWrite client = new OneWrite();
    World world =
        new World(
            new WorldSpec(
                1,
                PBFT.configure(SwarmScenario.any(4), Family.Choices.DEFAULT),
                IntStream.range(0, 4)
                    .mapToObj(node -> new WorldSpec.Member(new NodeId(node), room))
                    .toList(),
                DelayModel.of(
                    Topology.room(new Delay.Constant(10 * MILLI)), new Delay.Constant(MILLI)),
                Network.CALM,
                List.of(new WorldSpec.ClientSpec(room, client)),
                schedule,
                WorldSpec.Limits.USUAL,
                false,
                WorldSpec.PROMISES));
    world.runUntil(1_000 * MILLI);
    return client.answeredNanos - client.askedNanos;
  }

  /** Opens a session, writes once, and notes how long that took. */
  private static final class OneWrite implements Client {
    private long askedNanos;
    private long answeredNanos;

    @Override
    public void start(ClientPort port) {
      port.ask(new NodeId(0), 1, new Request.OpenSession());
    }

    @Override
    public void answered(NodeId from, long ticket, Response response, ClientPort port) {
      if (response instanceof Response.SessionOpened(long session)) {
        askedNanos = port.now();
        port.ask(
            from,
            2,
            new Request.Operate(
                session,
                1,
                0,
                SessionToken.NOTHING,
                new Operation.Write("k", Value.of(1)),
                Consistency.LINEARIZABLE));
      } else {
        answeredNanos = port.now();
      }
    }

    @Override
    public void woken(int timer, ClientPort port) {}
  }
}
