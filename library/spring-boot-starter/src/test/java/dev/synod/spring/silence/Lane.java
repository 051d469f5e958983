package dev.synod.spring.silence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.conformance.FaultyProxy.Silence;
import dev.synod.patterns.store.StoreException;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.spring.silence.Feature.Request;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;

/** The cases of one feature under one kind of silence, which run one after another. */
final class Lane {

  private static final List<String> PROPERTIES =
      List.of(
          "synod.strict=false",
          "synod.durability.accept-data-loss=true",
          "synod.store.timeout=1s",
          "synod.tasks.lease=" + Feature.LEASE,
          "synod.tasks.min-backoff=100ms",
          "synod.saga.lease=" + Feature.LEASE,
          "synod.saga.recover-every=500ms",
          "synod.idempotency.lease=" + Feature.LEASE,
          "synod.election.lease=" + Feature.LEASE,
          "synod.election.scan-period=500ms",
          "spring.lifecycle.timeout-per-shutdown-phase=2s",
          "spring.datasource.hikari.minimum-idle=0",
          "spring.datasource.hikari.connection-timeout=2000",
          "spring.datasource.hikari.validation-timeout=500");

  private static final Duration RETRY = Duration.ofMillis(50);
  private static final Duration WARM_UP = Duration.ofMinutes(1);
  private static final int MAX_STARTS = 3;

  private final Deployment deployment;
  private final Feature feature;
  private final Silence silence;
  private final JdbcTemplate direct;
  private final String name;
  private final Set<String> pending = ConcurrentHashMap.newKeySet();
  private final Set<String> added = ConcurrentHashMap.newKeySet();
  private int cases;
  private Duration longest = Duration.ZERO;

  Lane(Deployment deployment, Feature feature, Silence silence, JdbcTemplate direct) {
    this.deployment = deployment;
    this.feature = feature;
    this.silence = silence;
    this.direct = direct;
    this.name = (feature + "_" + silence).toLowerCase(Locale.ROOT);
    direct.update("insert into fenced (id, fence) values (?, 0)", name);
  }

  /**
   * Sends a request through a new instance, and begins the silence with a message. That request and
   * a later one must then finish within two leases: on the same instance, or on another one if the
   * first is cut off.
   *
   * @return false if the request has finished before that message
   */
  boolean silenceAt(Predicate<String> isLost) {
    String id = name + "-" + ++cases;
    AtomicBoolean hasBegun = new AtomicBoolean();
    FaultyProxy network = FaultyProxy.to(deployment.port());
    try (network) {
      network.doNotCount("pg_stat_activity", "synod-monitor-", "sentinel-");
      runInstance(
          network.port(),
          first -> {
            // An instance can only shut down once its silent connections are closed.
            try (network) {
              awaitClient(client(first, id + "-before"), WARM_UP, "without a fault");
              network.silenceAt(isLost, silence, () -> hasBegun.set(true));
              Client client = client(first, id);
              try {
                Await.until(() -> hasBegun.get() || !client.thread().isAlive());
                if (!network.withdrawSilence()) {
                  hasBegun.set(true);
                  requireProgress(first, client, id);
                } else {
                  awaitClient(client, WARM_UP, "the undisturbed request");
                }
              } finally {
                client.stop();
              }
            }
          });
    }
    return hasBegun.get();
  }

  private void requireProgress(ApplicationContext first, Client client, String id) {
    if (silence == Silence.CLIENT) {
      client.stop();
      runInstance(deployment.port(), second -> requireResults(second, client(second, id), id));
    } else {
      requireResults(first, client, id);
    }
  }

  private void requireResults(ApplicationContext instance, Client client, String id) {
    long began = System.nanoTime();
    Duration limit = feature.lease().multipliedBy(2);
    awaitClient(client, limit, "the interrupted request");
    awaitClient(
        client(instance, id + "-after"),
        limit.minusNanos(System.nanoTime() - began),
        "the next request");
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    longest = took.compareTo(longest) > 0 ? took : longest;
    if (feature.takesEffectOnce || (feature == Feature.IDEMPOTENCY && silence != Silence.CLIENT)) {
      assertThat(instance.getBean(Effects.class).count(id)).as("effects in %s", this).isOne();
    }
  }

  /** Repeats one request, one attempt at a time, so that an attempt that hangs stops it. */
  private record Client(
      Thread thread,
      AtomicBoolean isStopped,
      AtomicBoolean hasResult,
      AtomicReference<String> lastFailure) {
    void stop() {
      isStopped.set(true);
    }
  }

  private static Client client(ApplicationContext instance, String id) {
    Request request = instance.getBean(Request.class);
    AtomicBoolean isStopped = new AtomicBoolean();
    AtomicBoolean hasResult = new AtomicBoolean();
    AtomicReference<String> lastFailure = new AtomicReference<>("");
    Runnable attempts =
        () -> {
          while (!isStopped.get()) {
            try {
              if (request.send(id)) {
                hasResult.set(true);
                return;
              }
            } catch (Exception failure) {
              lastFailure.set(failure.toString());
            }
            LockSupport.parkNanos(RETRY.toNanos());
          }
        };
    return new Client(
        Thread.ofPlatform().daemon().start(attempts), isStopped, hasResult, lastFailure);
  }

  private void awaitClient(Client client, Duration limit, String what) {
    try {
      assertThat(client.thread().join(limit) && client.hasResult().get())
          .as(() ->
              "%s finishes in %s; last failure: %s; now at %s"
                  .formatted(
                      what, this, client.lastFailure(), List.of(client.thread().getStackTrace())))
          .isTrue();
    } catch (InterruptedException interrupt) {
      throw new AssertionError(interrupt);
    } finally {
      client.stop();
    }
  }

  /**
   * Starts an instance, and runs a case on it. The short store timeout also limits the checks at
   * startup, so a start that fails on a stalled host is repeated, as an orchestrator would do.
   */
  private void runInstance(int port, ContextConsumer<ApplicationContext> work) {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    int starts = 0;
    do {
      instance(port)
          .run(context -> {
            failure.set(context.getStartupFailure());
            if (failure.get() == null) {
              work.accept(context);
            }
          });
    } while (isTransient(failure.get()) && ++starts < MAX_STARTS);
    if (failure.get() != null) {
      throw new AssertionError(
          "no start in %s: %s"
              .formatted(this, NestedExceptionUtils.getMostSpecificCause(failure.get())),
          failure.get());
    }
  }

  private static boolean isTransient(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(cause ->
            cause instanceof SQLTransientException
                || (cause instanceof StoreException store && store.isTransient()));
  }

  private ApplicationContextRunner instance(int port) {
    return Applications.bare()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                TransactionAutoConfiguration.class))
        .withUserConfiguration(feature.beans)
        .withUserConfiguration(feature.beans.getDeclaredClasses())
        .withBean(Silence.class, () -> silence)
        .withBean(Lane.class, () -> this)
        .withUserConfiguration(Beans.class)
        .withPropertyValues(PROPERTIES.toArray(String[]::new))
        .withPropertyValues(deployment.properties(port, silence, name).toArray(String[]::new));
  }

  static class Beans {
    @Bean
    Effects effects(Lane lane, DataSource database) {
      return new Effects(
          lane.name, new JdbcTemplate(database), lane.direct, lane.pending, lane.added);
    }
  }

  /** Returns the longest time until both requests had finished. */
  Duration longest() {
    return longest;
  }

  @Override
  public String toString() {
    return "%s, %s, silent %s, case %d".formatted(deployment, feature, silence, cases);
  }
}
