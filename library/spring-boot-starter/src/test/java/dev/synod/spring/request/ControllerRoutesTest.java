package dev.synod.spring.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testing.Large;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

@ExtendWith(OutputCaptureExtension.class)
class ControllerRoutesTest {

  private static final String UNMATCHED = "matches no controller";

  @RestController
  @RequestMapping("/api")
  static class Orders {
    @PostMapping("/orders")
    void place() {}

    @GetMapping("/orders/{id:[0-9]{1,9}}")
    void show() {}

    @RequestMapping("/files/{*path}")
    void file() {}
  }

  private static WebApplicationContextRunner withRoute(String route) {
    return new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RequestAutoConfiguration.class))
        .withBean(Orders.class)
        .withBean(RequestMappingHandlerMapping.class)
        .withPropertyValues(
            "synod.requests.endpoints.a.deadline=1s", "synod.requests.endpoints.a.route=" + route);
  }

  @ParameterizedTest
  @CsvSource({
    "POST /api/ordres,          POST /api/orders",
    "POST /orders,              POST /api/orders",
    "PUT /api/orders,           POST /api/orders",
    "/api/file/{name},          /api/files/{*path}",
    "/api/orders,",
    "/api/**,",
    "HEAD /api/orders/17,",
    "GET /api/orders/{n:[0-9]+},",
    "DELETE /api/files/a/b,"
  })
  @Large
  void aRouteWithoutAControllerIsReportedWithTheNearestMapping(
      String route, @Nullable String nearest, CapturedOutput log) {
    withRoute(route).run(application -> assertThat(application).hasNotFailed());

    if (nearest == null) {
      assertThat(log).doesNotContain(UNMATCHED);
    } else {
      assertThat(log.getOut().lines().filter(line -> line.contains(UNMATCHED)))
          .singleElement()
          .asString()
          .contains(
              "WARN", "synod.requests.endpoints.a.route", "Did you mean \"" + nearest + "\"?");
    }
  }

  @Test
  void aRouteThatAFunctionMayServeIsNoWarning(CapturedOutput log) {
    withRoute("/ping")
        .withBean(
            RouterFunction.class,
            () ->
                RouterFunctions.route()
                    .GET("/ping", request -> ServerResponse.ok().build())
                    .build())
        .run(application -> assertThat(application).hasNotFailed());

    assertThat(log.getOut().lines()).noneMatch(line -> line.contains("WARN"));
  }

  @Test
  void anApplicationWithoutSpringMvcIsNotChecked(CapturedOutput log) {
    withRoute("/ping")
        .withClassLoader(
            new FilteredClassLoader("org.springframework.web.servlet.DispatcherServlet"))
        .run(application -> assertThat(application).hasNotFailed());

    assertThat(log).doesNotContain(UNMATCHED);
  }
}
