package dev.synod.spring.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.patterns.call.Calls;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.ObservationTextPublisher;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;

@Large
class CallAutoConfigurationTest {

  @Test
  void aServiceIsCalledAsTheSettingsSay() {
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    Applications.bare()
        .withBean(MeterRegistry.class, () -> meters)
        .withPropertyValues(
            "synod.calls.stock.max-attempts=2",
            "synod.calls.stock.wait-duration=0s",
            "synod.calls.stock.limited=true")
        .run(application -> {
          Calls stock = application.getBean(CallPolicies.class).to("stock");
          AtomicInteger attempts = new AtomicInteger();
          assertThatThrownBy(() ->
                  stock.idempotent(() -> {
                    attempts.incrementAndGet();
                    throw new IOException("connection reset");
                  }))
              .isInstanceOf(IOException.class);
          assertThat(attempts).hasValue(2);
          assertThat(meters.get("synod.call").tag("name", "stock").timer().count()).isEqualTo(1);
          assertThat(meters.get("synod.limit").tag("name", "stock").gauge().value()).isPositive();
        });
  }

  @ParameterizedTest(name = "{0}, of which a bean looks up {1}")
  @CsvSource({
    "payments paymnt, payments,  paymnt",
    "bank bnak,       ,          bank or synod.calls.bnak",
    "oldbank oldbakn, old-bank,  oldbakn",
    "cart card,       cart card,"
  })
  @ExtendWith(OutputCaptureExtension.class)
  void theServicesThatNoBeanLooksUpAreReported(
      String configured, @Nullable String used, @Nullable String reported, CapturedOutput log) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(CallAutoConfiguration.class))
        .withPropertyValues(
            configured.replaceAll("\\S+", "synod.calls.$0.deadline=1s").split(" ", -1))
        .withInitializer(context ->
            ((GenericApplicationContext) context)
                .registerBean(
                    "client",
                    List.class,
                    () ->
                        Stream.ofNullable(used)
                            .flatMap(names -> Stream.of(names.split(" ", -1)))
                            .map(context.getBean(CallPolicies.class)::to)
                            .toList()))
        .run(application -> {
          assertThat(application).hasNotFailed();
          if (reported == null) {
            assertThat(log).doesNotContain("misspelled");
          } else {
            assertThat(log)
                .containsOnlyOnce("misspelled")
                .contains("No bean has looked up synod.calls.%s at startup.".formatted(reported));
          }
        });
  }

  @Test
  void transientFailuresAreRetriedAlsoInTheExceptionsOfSpringsClients() {
    Applications.bare()
        .withPropertyValues(
            "synod.calls.stock.max-attempts=2", "synod.calls.stock.wait-duration=0s")
        .run(application -> {
          Calls stock = application.getBean(CallPolicies.class).to("stock");
          assertThat(attempts(stock, new ResourceAccessException("", new ConnectException())))
              .isEqualTo(2);
          assertThat(attempts(stock, new HttpServerErrorException(HttpStatus.BAD_GATEWAY)))
              .isEqualTo(2);
          assertThat(
                  attempts(
                      stock,
                      new CannotGetJdbcConnectionException("", new SQLException("", "08001"))))
              .isEqualTo(2);
          assertThat(attempts(stock, new HttpClientErrorException(HttpStatus.NOT_FOUND))).isOne();
          assertThat(attempts(stock, new DuplicateKeyException("", new SQLException("", "23505"))))
              .isOne();
        });
  }

  @Test
  void aDatabaseFailureIsRecognizedUnderSeveralWrappers() {
    Applications.bare()
        .withPropertyValues("synod.calls.db.max-attempts=2", "synod.calls.db.wait-duration=0s")
        .run(application -> {
          Calls db = application.getBean(CallPolicies.class).to("db");
          for (SQLException lost :
              List.of(
                  new SQLTransientConnectionException(),
                  new SQLException("terminating connection", "57P01"),
                  new SQLException("Connection is closed"))) {
            assertThat(
                    attempts(
                        db,
                        new CannotCreateTransactionException("", new IllegalStateException(lost))))
                .isEqualTo(2);
          }
          assertThat(
                  attempts(
                      db,
                      new RestClientException(
                          "", new IllegalStateException(new IOException("unexpected token")))))
              .isOne();
        });
  }

  @Test
  void aServiceIsFoundByAnySettingAndByItsRelaxedName() {
    Applications.bare()
        .withPropertyValues("synod.calls.oldbank.inOwnThreads=true")
        .run(application ->
            assertThat(
                    application
                        .getBean(CallPolicies.class)
                        .to("oldBank")
                        .idempotent(Thread::currentThread))
                .isNotSameAs(Thread.currentThread()));
  }

  private static int attempts(Calls calls, RuntimeException failure) {
    AtomicInteger attempts = new AtomicInteger();
    assertThatThrownBy(() ->
            calls.idempotent(() -> {
              attempts.incrementAndGet();
              throw failure;
            }))
        .isSameAs(failure);
    return attempts.get();
  }

  @Test
  void callsAndAttemptsAreObserved() {
    List<String> ended = new ArrayList<>();
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(
            new ObservationTextPublisher(
                ended::add, context -> true, Observation.Context::getName));
    Applications.bare()
        .withBean(ObservationRegistry.class, () -> observations)
        .withPropertyValues("synod.calls.stock.limited=true")
        .run(application -> {
          application.getBean(CallPolicies.class).to("stock").once(() -> 1);
          assertThat(ended)
              .filteredOn(line -> line.contains("STOP"))
              .containsExactly(" STOP - synod.attempt", " STOP - synod.calling");
        });
  }

  @Test
  void attemptsRunInTheCallingThreadUnlessTheSettingsSayOtherwise() {
    Applications.bare()
        .withPropertyValues(
            "synod.calls.stock.deadline=2s",
            "synod.calls.old-bank.deadline=2s",
            "synod.calls.old-bank.in-own-threads=true")
        .run(application -> {
          CallPolicies policies = application.getBean(CallPolicies.class);
          Thread caller = Thread.currentThread();
          assertThat(policies.to("stock").idempotent(Thread::currentThread)).isSameAs(caller);
          assertThat(policies.to("old-bank").idempotent(Thread::currentThread)).isNotSameAs(caller);
        });
  }

  @Test
  void aServiceWithoutSettingsIsRefusedWithTheNamesOfTheOthers() {
    Applications.bare()
        .withPropertyValues("synod.calls.stock.deadline=2s", "synod.calls.bank.deadline=2s")
        .run(application ->
            assertThatThrownBy(() -> application.getBean(CallPolicies.class).to("stokc"))
                .hasMessageContaining("synod.calls.stokc")
                .hasMessageContaining("bank, stock"));
  }
}
