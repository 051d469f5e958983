package dev.synod.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.kafka.Routes.Lane;
import dev.synod.kafka.Routes.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static final long SECOND = 1_000_000_000;

  private final Routes routes = new Routes(8);

  private static Route route(int broker) {
    return new Route(broker, "broker:9092", List.of(broker));
  }

  private Route stalled(int broker) {
    routes.leave(route(broker), routes.enter(route(broker), 0).orElseThrow(), Response.NONE, 0);
    return route(broker);
  }

  @Test
  void stalledRoutesTakeTurnsWithAQuarterOfTheThreads() {
    assertThat(routes.enter(stalled(1), 0)).contains(Lane.PROBE);
    assertThat(routes.enter(route(1), 5 * SECOND)).isEmpty();
    assertThat(routes.isTurnOver(route(1), 5 * SECOND, 5 * SECOND)).isFalse();
    assertThat(routes.enter(stalled(2), 5 * SECOND)).contains(Lane.PROBE);
    assertThat(routes.enter(stalled(3), 5 * SECOND)).isEmpty();
    assertThat(routes.enter(route(4), 5 * SECOND)).contains(Lane.NORMAL);

    assertThat(routes.isTurnOver(route(1), 5 * SECOND, 5 * SECOND)).isTrue();
    routes.leave(route(1), Lane.PROBE, Response.NONE, 5 * SECOND);

    assertThat(routes.enter(route(1), 5 * SECOND)).isEmpty();
    assertThat(routes.enter(route(3), 5 * SECOND)).contains(Lane.PROBE);
  }

  @Test
  void aLateResponseMakesAHealthyRouteSlow() {
    routes.leave(route(1), routes.enter(route(1), 0).orElseThrow(), Response.LATE, 0);

    assertThat(routes.enter(route(1), 0)).contains(Lane.SLOW);
  }

  @Test
  void aSlowRouteGetsHalfOfTheThreadsUntilItRespondsPromptly() {
    Route slow = stalled(1);
    routes.leave(slow, routes.enter(slow, 0).orElseThrow(), Response.LATE, 0);
    for (int send = 0; send < 4; send++) {
      assertThat(routes.enter(slow, 0)).contains(Lane.SLOW);
    }
    assertThat(routes.enter(slow, 0)).isEmpty();

    routes.leave(slow, Lane.SLOW, Response.LATE, 0);
    assertThat(routes.enter(slow, 0)).contains(Lane.SLOW);
    routes.leave(slow, Lane.SLOW, Response.PROMPT, 0);
    assertThat(routes.enter(slow, 0)).contains(Lane.NORMAL);
  }
}
