package dev.synod.spring.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.idempotency.Hotel.Desk;
import dev.synod.testing.Integration;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Methods with a key expression, and the callbacks that Spring runs after a commit. */
@Integration
class AfterCommitTest {

  private static ConfigurableApplicationContext application;

  static class Bookings {

    @Autowired Desk desk;

    @Idempotent(key = "#key", required = false)
    public void book(String key, String room, Runnable then) {
      desk.book(room);
      then.run();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import({Hotel.Database.class, Bookings.class})
  static class Application {}

  @BeforeAll
  static void start() {
    application = Hotel.start(Application.class, Hotel.Jdbc.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static void book(String key, String room, Runnable then) {
    application.getBean(Bookings.class).book(key, room, then);
  }

  private static int bookings(String room) {
    return Hotel.bookings(application.getBean(DataSource.class), room);
  }

  private static void afterCommit(Runnable callback) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            callback.run();
          }
        });
  }

  private static void fail() {
    throw new IllegalStateException(new SQLException("in a later transaction", "40001"));
  }

  @Test
  void aSerializationFailureAfterTheCommitDoesNotRepeatTheMethod() {
    assertThatThrownBy(() -> book("", "a", () -> afterCommit(AfterCommitTest::fail)))
        .hasCauseInstanceOf(SQLException.class);

    assertThat(bookings("a")).isOne();
  }

  @Test
  void aCallAfterTheCallersCommitRollsBackOnItsOwn() {
    TransactionTemplate caller =
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class));
    Runnable declined =
        () -> {
          throw new IllegalStateException("declined");
        };

    assertThatThrownBy(() ->
            caller.executeWithoutResult(status -> afterCommit(() -> book("b", "b", declined))))
        .hasMessage("declined");
    assertThat(bookings("b")).isZero();

    caller.executeWithoutResult(status -> afterCommit(() -> book("b", "b", () -> {})));
    book("b", "b", () -> {});
    assertThat(bookings("b")).isOne();
  }
}
