package dev.synod.bench.shop;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Plays an external provider, which the benchmark can slow down or take away. */
@RestController
@Profile("bank")
final class Bank {

  private static final double MEDIAN_MS = 500;
  private static final double P99_MS = 1200;

  /** The 99th percentile of a normal distribution is 2.326 standard deviations above its mean. */
  private static final double SIGMA = Math.log(P99_MS / MEDIAN_MS) / 2.326;

  private static final Duration TIME_TO_ANSWER = Duration.ofMillis(20);

  private final WebServerApplicationContext context;
  private volatile int slowness = 1;

  Bank(ApplicationContext context) {
    this.context = (WebServerApplicationContext) context;
  }

  @PostMapping("/charge")
  void charge() throws InterruptedException {
    double millis = MEDIAN_MS * Math.exp(SIGMA * ThreadLocalRandom.current().nextGaussian());
    TimeUnit.MILLISECONDS.sleep(Math.round(slowness * millis));
  }

  @PostMapping("/slowness/{factor}")
  void slowness(@PathVariable("factor") int factor) {
    slowness = factor;
  }

  /** Closes the port and all connections, so nobody can ask for the end of the outage. */
  @PostMapping("/outage/{seconds}")
  void outage(@PathVariable("seconds") int seconds) {
    TomcatWebServer server = (TomcatWebServer) Objects.requireNonNull(context.getWebServer());
    Connector connector = server.getTomcat().getConnector();
    after(TIME_TO_ANSWER, connector::stop);
    after(Duration.ofSeconds(seconds), connector::start);
  }

  private interface Change {
    void apply() throws LifecycleException;
  }

  private static void after(Duration delay, Change change) {
    CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
        .execute(() -> {
          try {
            change.apply();
          } catch (LifecycleException failure) {
            throw new IllegalStateException(failure);
          }
        });
  }
}
