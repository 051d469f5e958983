package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.FailureClassifier.Meaning;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

/** An endpoint that refuses access may have had an effect, or not have begun. */
class AccessRefusedTest {

  private static final String REFUSED_BY =
      "org.springframework.security.authorization.method"
          + ".AuthorizationManagerBeforeMethodInterceptor";

  private static final String CALLED_BY =
      "org.springframework.web.method.support.InvocableHandlerMethod";

  private final FailureClassifier classifier =
      new IdempotencyAutoConfiguration().synodFailureClassifier();

  private Meaning thrownAt(String... types) {
    AccessDeniedException refused = new AccessDeniedException("not yours");
    refused.setStackTrace(
        Stream.of(types)
            .map(type -> new StackTraceElement(type, "method", null, 1))
            .toArray(StackTraceElement[]::new));
    return classifier.classify(refused);
  }

  @Test
  void aRefusalBeforeTheEndpointFreesTheKey() {
    assertThat(
            thrownAt(
                REFUSED_BY,
                "shop.Orders$$SpringCGLIB$$0",
                "jdk.internal.reflect.DirectMethodHandleAccessor",
                CALLED_BY,
                "org.apache.catalina.core.ApplicationFilterChain"))
        .isEqualTo(Meaning.RETRYABLE);
  }

  @Test
  void aRefusalWithinTheEndpointTellsNothingOfItsEffect() {
    assertThat(thrownAt(REFUSED_BY, "shop.Stock$$SpringCGLIB$$0", "shop.Orders", CALLED_BY))
        .isEqualTo(Meaning.UNKNOWN);
    assertThat(thrownAt()).isEqualTo(Meaning.UNKNOWN);
  }
}
