package dev.synod.junit.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

class TestFailuresTest {

  static class Container {
    Container() {
      throw new IllegalStateException("no Docker");
    }
  }

  @ContextConfiguration(classes = Container.class)
  static class First {}

  @ContextConfiguration(classes = Container.class)
  static class Second {}

  private static Throwable start(Class<?> test) {
    return catchThrowable(new TestContextManager(test).getTestContext()::getApplicationContext);
  }

  @Test
  void aContextThatSpringDoesNotStartAgainKeepsItsFirstCause() {
    TestFailures failures = new TestFailures();
    assertThat(failures.original(start(First.class))).hasRootCauseMessage("no Docker");
    Throwable repeated = start(Second.class);

    assertThat(repeated).hasMessageContaining("failure threshold");
    assertThat(failures.original(repeated)).hasRootCauseMessage("no Docker");
  }
}
