package dev.synod.spring.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.framework.DiagnosticContext;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Large
class StoredMdcTest {

  private static void startTwoSagas(String key, String... properties) {
    Applications.bare()
        .withPropertyValues(properties)
        .run(application -> {
          try (MDC.MDCCloseable entry = MDC.putCloseable(key, "ann@example.com")) {
            assertThat(DiagnosticContext.INSTALLED.capture("order"))
                .containsValue("ann@example.com");
            assertThat(DiagnosticContext.INSTALLED.capture("refund"))
                .containsValue("ann@example.com");
          }
        });
  }

  @Test
  void storingTheMdcByDefaultIsReportedOnceWithoutItsValues(CapturedOutput log) {
    startTwoSagas("user");

    assertThat(log).containsOnlyOnce("MDC entries [user] in plain text").doesNotContain("ann@");
  }

  @Test
  void anExplicitSettingAndTraceIdsNeedNoWarning(CapturedOutput log) {
    startTwoSagas("user", "synod.saga.store-context=true");
    startTwoSagas("traceId");

    assertThat(log).doesNotContain("plain text");
  }
}
