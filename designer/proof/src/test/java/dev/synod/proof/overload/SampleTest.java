package dev.synod.proof.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.synod.core.topology.Delay;
import dev.synod.design.architecture.ServiceDesign.Retried;
import dev.synod.design.overload.CallModel;
import dev.synod.design.overload.CallModel.Call;
import dev.synod.design.overload.CallModel.Endpoint;
import dev.synod.design.overload.CallModel.Policy;
import dev.synod.design.overload.CallModel.Service;
import dev.synod.design.overload.CallModel.Step;
import dev.synod.design.requirements.Fault;
import dev.synod.design.requirements.Fault.Kind;
import dev.synod.testing.Large;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sample of the instances gives the results of queueing theory for all of them. */
class SampleTest {

  private static final Policy ONCE = new Policy(5_000, 1, Retried.NOTHING, 0);

  private static Service service(
      String id,
      int instances,
      int threads,
      double arrivals,
      double rate,
      double idleMs,
      Call... calls) {
    List<Step> steps = Stream.of(calls).map(call -> new Step(List.of(call), false)).toList();
    Endpoint get =
        new Endpoint(
            id + ".get",
            arrivals,
            rate,
            null,
            null,
            0,
            1e-6,
            new Delay.Constant(1e6 * idleMs),
            5_000,
            ONCE,
            steps);
    return new Service(
        id, instances, 1, 1, threads, 0, new TreeMap<>(), 0, new TreeMap<>(), List.of(get));
  }

  private static double errors(SortedMap<String, Double> rateLimits, Service... services) {
    CallModel model = new CallModel(List.of(services), List.of(), rateLimits, List.of(), false, 0);
    Conditions healthy = new Conditions(new Fault(Kind.SLOW, "nothing", 200), 1, 1, 1, 10);
    return 1 - new OverloadRun(model, healthy, 0).outcome().goodput();
  }

  /** Ten threads without a queue lose 21.5% of a load of ten erlangs (Erlang B). */
  @ParameterizedTest
  @CsvSource({"1, 1", "400, 400", "400, 4", "2, 8"})
  @Large
  void aCalleeHasItsRealLoadWhicheverServiceIsLarger(int callers, int callees) {
    double rate = 100.0 * callees;
    Call call =
        new Call("back.get", "back", "back", null, null, false, 0, null, 1, false, null, ONCE);

    double errors =
        errors(
            new TreeMap<>(),
            service("front", callers, 10_000, rate, rate, 0, call),
            service("back", callees, 10, 0, rate, 100));

    assertThat(errors).isCloseTo(0.215, within(0.03));
  }

  @Test
  void anEndpointThatHasNoRequestDuringAFaultStillGetsAVerdict() {
    Delay fast = new Delay.Constant(1e6);
    Call call = new Call("api.get", "api", "api", null, fast, false, 0, null, 1, false, null, ONCE);
    Service busy = service("front", 1, 10, 20, 20, 0, call);
    Endpoint rare =
        new Endpoint("front.rare", 1e-4, 1e-4, null, null, 0, 1, fast, 5_000, ONCE, List.of());
    Service both =
        new Service(
            "front",
            1,
            1,
            1,
            10,
            0,
            new TreeMap<>(),
            0,
            new TreeMap<>(),
            List.of(busy.endpoints().getFirst(), rare));
    CallModel model = new CallModel(List.of(both), List.of(), new TreeMap<>(), List.of(), false, 0);
    Conditions stall = new Conditions(new Fault(Kind.STALLED, "api", 30), 1, 1, 1, 10);

    assertThat(new OverloadRun(model, stall, 60).outcome().bystander()).isNotNull();
  }

  @Test
  @Large
  void aProviderCountsTheCallsOfAllInstancesAgainstItsLimit() {
    Delay fast = new Delay.Constant(1e6);
    Call call = new Call("api.get", "api", "api", null, fast, false, 0, null, 1, false, null, ONCE);

    double errors =
        errors(
            new TreeMap<>(Map.of("api", 6_000.0)),
            service("front", 100, 100, 10_000, 10_000, 0, call));

    assertThat(errors).isCloseTo(0.4, within(0.02));
  }
}
