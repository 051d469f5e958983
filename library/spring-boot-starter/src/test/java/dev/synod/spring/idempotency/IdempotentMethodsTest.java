package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.Applications;
import dev.synod.spring.StartRefusedException;
import dev.synod.testing.Large;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

/** What cannot be idempotent is refused at the start, and not when the first customer comes. */
@Large
class IdempotentMethodsTest {

  private static final WebApplicationContextRunner WITHOUT_DATABASE =
      new WebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(Applications.configurationsAnd(WebMvcAutoConfiguration.class)));

  @Controller
  static class WithView {

    @Idempotent
    @PostMapping("/orders")
    String order() {
      return "redirect:/thanks";
    }
  }

  @RestController
  static class Later {

    @Idempotent
    @PostMapping("/orders")
    CompletableFuture<String> order() {
      return CompletableFuture.completedFuture("ordered");
    }
  }

  @RestController
  static class InTransaction {

    @Idempotent(inTransaction = true)
    @PostMapping("/orders")
    String order() {
      return "ordered";
    }
  }

  @RestController
  static class Possible {

    @Idempotent
    @PostMapping("/orders")
    String order() {
      return "ordered";
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {WithView.class, Later.class, InTransaction.class})
  void theMethodIsNamed(Class<?> controller) {
    WITHOUT_DATABASE
        .withBean(controller)
        .run(application ->
            assertThat(application)
                .getFailure()
                .isInstanceOf(StartRefusedException.class)
                .hasMessageContaining(controller.getSimpleName() + "#order()"));
  }

  @Test
  void whatWritesItsResponseMayBe() {
    WITHOUT_DATABASE
        .withBean(Possible.class)
        .run(application -> assertThat(application).hasNotFailed());
  }

  /** Spring Data REST brings one. */
  @Test
  void anotherAdapterDoesNoHarm() {
    WITHOUT_DATABASE
        .withBean("ofAnother", RequestMappingHandlerAdapter.class)
        .run(application -> assertThat(application).hasNotFailed());
  }
}
