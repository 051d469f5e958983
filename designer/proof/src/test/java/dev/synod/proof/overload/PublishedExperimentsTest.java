package dev.synod.proof.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.synod.core.topology.Delay;
import dev.synod.design.architecture.ServiceDesign.Retried;
import dev.synod.design.overload.CallModel;
import dev.synod.design.overload.CallModel.Call;
import dev.synod.design.overload.CallModel.Endpoint;
import dev.synod.design.overload.CallModel.Policy;
import dev.synod.design.overload.CallModel.Service;
import dev.synod.design.overload.CallModel.Step;
import dev.synod.design.overload.OverloadResult;
import dev.synod.design.overload.OverloadResult.Effect;
import dev.synod.design.overload.OverloadResult.Outcome;
import dev.synod.design.requirements.Fault;
import dev.synod.design.requirements.Fault.Kind;
import dev.synod.simulator.random.Prng;
import dev.synod.testing.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation reproduces published examples of overload. */
class PublishedExperimentsTest {

  private static final double NEVER = Double.POSITIVE_INFINITY;
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private static Policy policy(double timeoutMs, int attempts) {
    return new Policy(timeoutMs, attempts, Retried.TRANSIENT_FAILURES, 0);
  }

  private static Service service(
      String id, int threads, int queue, double rate, double cpuMs, Policy clients, Call... calls) {
    List<Step> steps = Stream.of(calls).map(call -> new Step(List.of(call), false)).toList();
    Endpoint get =
        new Endpoint(
            id + ".get",
            rate,
            rate,
            null,
            null,
            0,
            cpuMs,
            new Delay.Constant(0),
            1_000,
            clients,
            steps);
    return new Service(
        id, 1, 1, 1, threads, queue, new TreeMap<>(), NEVER, new TreeMap<>(), List.of(get));
  }

  private static Call provider(String id, double millis, double times, Policy policy) {
    return new Call(
        id + ".get",
        id,
        id,
        null,
        new Delay.Constant(1e6 * millis),
        false,
        0,
        null,
        times,
        false,
        null,
        policy);
  }

  private static CallModel model(List<Service> services) {
    return new CallModel(services, List.of(), new TreeMap<>(), List.of(), false, 0);
  }

  private static OverloadRun run(
      Fault fault, int leadSeconds, int recoverySeconds, Service... services) {
    CallModel model = model(List.of(services));
    return new OverloadRun(model, new Conditions(fault, 1, 1, 1, leadSeconds), recoverySeconds);
  }

  private static Outcome storm(double rate, int attempts, int queue) {
    Service server = service("db", 1, queue, rate, 1e3 / 300, policy(1_000, attempts));
    return run(new Fault(Kind.STALLED, "db", 10), 20, 230, server).outcome();
  }

  /** Bronson et al., Metastable Failures in Distributed Systems, HotOS 2021, section 2.1. */
  @Large
  @Test
  void aRetryStormOutlastsItsCauseUnlessTheLoadOrTheQueueIsSmall() {
    Outcome storm = storm(280, 2, UNLIMITED);

    assertThat(storm.effect()).isEqualTo(Effect.COLLAPSES);
    assertThat(storm.timeline().getLast()).isZero();
    assertThat(storm(160, 2, UNLIMITED).effect()).isEqualTo(Effect.COLLAPSES);
    // A backlog of 2,280 attempts, less the 300 that are served in time, drains at 60 a second.
    assertThat(storm(120, 2, UNLIMITED).recoverySeconds()).isBetween(27, 39);
    // Without retries, 2,800 less 300 drain at 20 a second.
    assertThat(storm(280, 1, UNLIMITED).recoverySeconds()).isBetween(100, 160);
    assertThat(storm(280, 2, 150).recoverySeconds()).isLessThan(20);
  }

  /** Site Reliability Engineering, chapter 22: 5% of the requests hang until the deadline. */
  @Large
  @ParameterizedTest
  @CsvSource({"100000, 0.804", "1000, 0.05"})
  void aFewRequestsThatHangTakeAllThreads(double deadlineMs, double errors) {
    Service front =
        service(
            "front",
            1_000,
            0,
            1_000,
            1e-6,
            policy(deadlineMs + 200, 1),
            provider("stuck", 1e9, 0.05, policy(deadlineMs, 1)),
            provider("db", 100, 1, policy(NEVER, 1)));
    int seconds = (int) Math.max(30, deadlineMs / 1e3);

    Outcome outcome = run(new Fault(Kind.SLOW, "nothing", seconds), seconds, 0, front).outcome();

    assertThat(1 - outcome.goodput()).isCloseTo(errors, withinPercentage(5));
  }

  /** Amazon Builders' Library, Timeouts, retries and backoff with jitter, and the SRE book. */
  @ParameterizedTest
  @CsvSource({"5, 3, 243", "3, 4, 64"})
  void theRetriesOfAllLayersMultiply(int layers, int attempts, long calls) {
    List<Service> chain = new ArrayList<>();
    for (int layer = 0; layer < layers; layer++) {
      String next = "s" + (layer + 1);
      Call call =
          layer + 1 == layers
              ? provider("db", 1, 1, policy(NEVER, attempts))
              : new Call(
                  next + ".get",
                  next,
                  next,
                  null,
                  null,
                  false,
                  0,
                  null,
                  1,
                  false,
                  null,
                  policy(NEVER, attempts));
      chain.add(service("s" + layer, 1, 0, 0, 1, policy(NEVER, 1), call));
    }
    Cluster cluster =
        new Cluster(model(chain), new Conditions(new Fault(Kind.FAILED, "db", 100), 1, 1, 1, 0));
    List<Answer> answers = new ArrayList<>();

    cluster.serve("s0.get", 1, NEVER, answers::add);
    cluster.agenda().runUntil(100_000);

    assertThat(answers).containsExactly(Answer.FAILED);
    assertThat(cluster.dependencyCalls()).isEqualTo(calls);
  }

  /** Brooker, Surprising Economics of Load-Balanced Systems, 2020: M/M/c queues at half load. */
  @ParameterizedTest
  @CsvSource({"5, 0.13", "10, 0.036"})
  @Large
  void moreServersAtTheSameUtilizationMakeFewerCallsWait(int servers, double waiting) {
    Agenda agenda = new Agenda();
    Slots slots = new Slots(agenda, servers, UNLIMITED);
    Prng random = new Prng(1);
    int calls = 500_000;
    AtomicInteger waited = new AtomicInteger();
    for (int call = 0; call < calls; call++) {
      agenda.runUntil(agenda.now() - StrictMath.log(1 - random.unit()) * 2 / servers);
      double arrival = agenda.now();
      slots.use(
          new Weight(1, true),
          () -> {
            waited.addAndGet(agenda.now() > arrival ? 1 : 0);
            return -StrictMath.log(1 - random.unit());
          },
          () -> {});
    }

    assertThat((double) waited.get() / calls).isCloseTo(waiting, withinPercentage(5));
  }

  @Test
  void anOverloadedEndpointWithFewRequestsHasNotRecovered() {
    Service renderer = service("pdf", 1, UNLIMITED, 0.2, 20_000, policy(30_000, 1));

    assertThat(run(new Fault(Kind.BURST, "", 10), 10, 60, renderer).outcome().recoverySeconds())
        .isNull();
  }

  private static OverloadResult proof(double rate, int queue) {
    Service server = service("db", 1, queue, rate, 1e3 / 300, policy(1_000, 2));
    return new OverloadProof(model(List.of(server)), null, 1).result(List.of(), (done, of) -> true);
  }

  @Test
  @Large
  void settingsThatCollapseAreViolatedAndThoseNearTheTippingPointAreUnknown() {
    assertThat(proof(220, UNLIMITED).isViolated()).isTrue();
    assertThat(proof(125, UNLIMITED).isUnknown()).isTrue();
    assertThat(proof(125, 100))
        .satisfies(each -> assertThat(each.isViolated() || each.isUnknown()).isFalse())
        .satisfies(
            each -> assertThat(each.safeLoad()).isEqualTo(new OverloadResult.SafeLoad(2, 3.0)));
    assertThat(proof(30_000, 100).omitted()).singleElement().asString().contains("supports 10,000");
  }
}
