package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.core.functions.Either;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.hc.client5.http.impl.DefaultHttpRequestRetryStrategy;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.TimeValue;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.http.client.HttpComponentsClientHttpRequestFactory;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.backoff.Sleeper;
import org.springframework.web.client.RestClient;

/** Retries that an application asks for. */
final class RetryFacts {

  /** The pauses of Spring Framework's retries cannot be intercepted, so they are set to zero. */
  static class Annotated {

    @org.springframework.retry.annotation.Retryable
    public void springRetry(Runnable call) {
      call.run();
    }

    @org.springframework.retry.annotation.Retryable(maxAttempts = 2)
    public void springRetryLimited(Runnable call) {
      call.run();
    }

    @Retryable(delay = 0)
    public void framework(Runnable call) {
      call.run();
    }

    @Retryable(delay = 0, maxRetries = 2)
    public void frameworkLimited(Runnable call) {
      call.run();
    }
  }

  @EnableRetry
  static class WithSpringRetry {}

  @EnableResilientMethods
  static class WithFramework {}

  private RetryFacts() {}

  @Fact(of = "Spring Retry", when = "@Retryable, any exception")
  static String springRetry(Setting setting) {
    var pause = new AtomicReference<String>();
    try (var context = new AnnotationConfigApplicationContext()) {
      context.registerBean(Sleeper.class, () -> millis -> pause.set(Words.millis(millis)));
      context.register(WithSpringRetry.class, Annotated.class);
      context.refresh();
      Annotated bean = context.getBean(Annotated.class);
      return attempts(setting.is("maxAttempts = 2") ? bean::springRetryLimited : bean::springRetry)
          + ", "
          + pause
          + " apart";
    }
  }

  @Fact(of = "Spring Framework", when = "@Retryable, any exception")
  static String framework(Setting setting) throws NoSuchMethodException {
    String pause = Words.millis((long) Retryable.class.getMethod("delay").getDefaultValue());
    try (var context =
        new AnnotationConfigApplicationContext(WithFramework.class, Annotated.class)) {
      Annotated bean = context.getBean(Annotated.class);
      return attempts(setting.is("maxRetries = 2") ? bean::frameworkLimited : bean::framework)
          + ", "
          + pause
          + " apart";
    }
  }

  @Fact(of = "Resilience4j", when = "Retry, any exception")
  static String resilience4j(Setting setting) {
    RetryConfig.Builder<Object> config = RetryConfig.custom();
    if (setting.is("maxAttempts(2)")) {
      config.maxAttempts(2);
    }
    long pause = config.build().getIntervalBiFunction().apply(1, Either.left(new Exception()));
    Retry retry = Retry.of("payments", config.waitDuration(Duration.ZERO).build());
    return attempts(retry::executeRunnable) + ", " + Words.millis(pause) + " apart";
  }

  private static String attempts(Consumer<Runnable> retry) {
    var attempts = new AtomicInteger();
    assertThatThrownBy(() ->
            retry.accept(() -> {
              attempts.incrementAndGet();
              throw new IllegalArgumentException("permanent");
            }))
        .hasMessage("permanent");
    return attempts + " attempts";
  }

  @Fact(of = "Resilience4j", when = "TimeLimiter timeout")
  static String timeLimiter(Setting setting) {
    var config = TimeLimiterConfig.custom();
    if (setting.is("timeoutDuration(ofSeconds(5))")) {
      config.timeoutDuration(Duration.ofSeconds(5));
    }
    return Words.time(config.build().getTimeoutDuration());
  }

  @Fact(of = "Resilience4j", when = "Consecutive failures until a new CircuitBreaker opens")
  static String circuitBreaker(Setting setting) {
    var config = CircuitBreakerConfig.custom();
    if (setting.is("minimumNumberOfCalls(10)")) {
      config.minimumNumberOfCalls(10);
    }
    CircuitBreaker breaker = CircuitBreaker.of("payments", config.build());
    int failures = 0;
    for (; failures < 1_000 && breaker.tryAcquirePermission(); failures++) {
      breaker.onError(0, TimeUnit.SECONDS, new IOException());
    }
    return Integer.toString(failures);
  }

  @Fact(of = "Spring Framework", when = "@Retryable around a POST that gets 503 on Apache")
  static String multiplied(Setting setting) throws IOException {
    var withoutPause =
        new DefaultHttpRequestRetryStrategy() {
          @Override
          public TimeValue getRetryInterval(HttpResponse response, int count, HttpContext context) {
            return TimeValue.ZERO_MILLISECONDS;
          }
        };
    HttpClientBuilder builder = HttpClients.custom().setRetryStrategy(withoutPause);
    if (setting.is("disableAutomaticRetries()")) {
      builder.disableAutomaticRetries();
    }
    try (var apache = builder.build();
        var context =
            new AnnotationConfigApplicationContext(WithFramework.class, Annotated.class)) {
      var client =
          RestClient.builder()
              .requestFactory(new HttpComponentsClientHttpRequestFactory(apache))
              .build();
      return HttpStub.count(
          "503 Unavailable",
          stub ->
              context
                  .getBean(Annotated.class)
                  .framework(() ->
                      client
                          .post()
                          .uri(stub.url())
                          .body("order=42")
                          .retrieve()
                          .toBodilessEntity()));
    }
  }
}
