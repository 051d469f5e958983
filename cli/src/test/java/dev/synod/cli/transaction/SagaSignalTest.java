package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.SagaRecovery;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.h2.H2Tasks;
import dev.synod.stores.jdbc.Schema;
import dev.synod.stores.jdbc.Sql;
import dev.synod.testing.Large;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Large
class SagaSignalTest {

  private static final String KEY = "saga/order/17";

  private final JdbcDataSource database = new JdbcDataSource();
  private H2Store store;
  private TaskQueues queues;
  private Sagas<Order> orders;

  private record Order(String paid) {}

  private record Payment(int cents, String note) {}

  @BeforeEach
  void waitForThePayment(@TempDir Path folder) throws InterruptedException {
    Schema shop = Schema.named("shop");
    database.setURL("jdbc:h2:file:" + folder.resolve("store") + ";WRITE_DELAY=0;DB_CLOSE_DELAY=-1");
    H2Store.createSchema(database, shop);
    H2Tasks.createSchema(database, shop);
    store = H2Store.over(database, Durability.PROCESS_CRASH, shop);
    queues = TaskQueues.over(H2Tasks.over(database, shop));
    queues.stop(Duration.ofMinutes(1));
    Saga<Order> saga =
        Saga.of("order", Order.class)
            .await(
                "paid",
                Payment.class,
                Duration.ofDays(3),
                (order, payment) -> new Order(payment.cents() + " " + payment.note()));
    orders =
        new Sagas<>(Leases.over(store), SagaOptions.DEFAULT.onAnyStore(), queues, saga, List.of());
    orders.run("17", new Order(""));
  }

  @AfterEach
  void close() throws Exception {
    queues.close();
    store.close();
    database.getConnection().createStatement().execute("shutdown");
  }

  private Synod.Outcome saga(String arguments) {
    String url = database.getURL().replaceFirst(";.*", "");
    return Synod.run(
        Stream.concat(
                Stream.of("saga", "--store", url, "--schema", "shop"),
                Stream.of(arguments.split(" ", -1)))
            .toArray(String[]::new));
  }

  @Test
  void aWaitingSagaIsListedAndReceivesOneSignal() throws InterruptedException {
    assertThat(saga("list").out()).isEqualTo("No sagas require operator action.\n");
    assertThat(saga("list --waiting").out()).contains(KEY, "waiting for signal 'paid' until");
    JsonNode wait = JsonMapper.shared().readTree(saga("list --open --json").out());
    assertThat(wait.at("/sagas/0/wait/fields").findValuesAsString("name"))
        .containsExactly("cents", "note");

    String signal = "signal " + KEY + " paid --field cents=20 --field note=a=b --by ann";
    assertThat(saga(signal).out()).isEqualTo("Signal 'paid' was sent to " + KEY + "\n");
    Synod.Outcome again = saga(signal.replace("20", "30"));
    assertThat(again.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(again.err()).contains("already has this signal");

    queues.start();
    assertThat(orders.await("17", Duration.ofMinutes(1)))
        .contains(new SagaOutcome.Completed<>(new Order("20 a=b")));
    assertThat(saga("list --waiting").out()).isEqualTo("No sagas are waiting.\n");
  }

  @Test
  void waitingSelectsTheSagasToCancelInPlaceOfAKey() throws InterruptedException {
    Synod.Outcome both = saga("cancel " + KEY + " --waiting --by ann");
    assertThat(both.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(both.err()).isEqualTo("synod: saga: SAGA cannot be combined with --waiting\n");
    assertThat(saga("cancel --waiting").err()).isEqualTo("synod: saga cancel: missing --by\n");

    assertThat(saga("cancel --waiting --by ann").out())
        .isEqualTo("1 of 1 sagas will be compensated at the next recovery pass\n");
    orders.recover();
    assertThat(orders.find("17")).containsInstanceOf(SagaOutcome.Compensated.class);
  }

  @Test
  void anInvalidSignalIsNotSent() {
    String signal = "signal " + KEY + " paid --by ann --field note=cash ";
    assertThat(saga(signal + "--field cents=many").err())
        .contains("many", "Fields of 'paid': cents (int), note (String)")
        .doesNotContain("u000a");
    assertThat(saga(signal + "--field note=card").err()).contains("once for each name");
    assertThat(saga("signal " + KEY + " shipped --by ann").err())
        .contains("is not waiting for signal 'shipped'");
    assertThat(saga("signal " + KEY + " --by ann").err()).contains("missing SIGNAL");
    assertThat(saga("skip " + KEY + " --field a=b --by ann").err()).contains("unexpected argument");
    assertThat(saga(signal + "--field cents=1").status()).isEqualTo(ExitStatus.DONE);
  }

  private Sagas<Order> sleeping(String name) throws InterruptedException {
    Saga<Order> saga =
        Saga.of(name, Order.class)
            .then("send", (order, key) -> order)
            .sleep("rest", Duration.ofDays(1));
    queues = TaskQueues.over(queues.runtime().store());
    queues.stop(Duration.ofMinutes(1));
    return new Sagas<>(
        Leases.over(store), SagaOptions.DEFAULT.onAnyStore(), queues, saga, List.of());
  }

  @Test
  void aNameSelectsTheSagasOfExactlyThatDefinition() throws InterruptedException {
    sleeping("order-mail").run("1", new Order(""));
    sleeping("orders").run("1", new Order(""));
    assertThat(saga("skip --waiting --name ord --by ann").err()).contains("No sagas match");
    assertThat(saga("skip --waiting --name= --by ann").status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(saga("skip --waiting --name order --by ann").out()).startsWith("1 of 1 sagas");
    assertThat(saga("list --waiting").out())
        .contains("order-mail/1", "orders/1")
        .doesNotContain(KEY);
  }

  @Test
  void aScriptIsWarnedThatWaitingSelectsEveryDefinition() throws InterruptedException {
    sleeping("mail").run("1", new Order(""));
    assertThat(saga("cancel --waiting --dry-run").err()).isEmpty();
    assertThat(saga("cancel --waiting --name mail --by ann").err()).isEmpty();
    assertThat(saga("cancel --waiting --step rest --yes --by ann").err()).isEmpty();
    assertThat(saga("cancel --waiting --step rset --by ann").err()).contains("No sagas match");

    Synod.Outcome all = saga("skip --waiting --by ann");

    assertThat(all.status()).isEqualTo(ExitStatus.DONE);
    assertThat(all.err()).contains("every definition: mail (1), order (1). Pass --name");
    assertThat(all.out()).startsWith("2 of 2 sagas");
  }

  @Test
  void bothStoresShareOneSession() throws Exception {
    try (Connection own = database.getConnection()) {
      Sql.update(own, "create table sessions (opened boolean)");
      String url =
          database.getURL().replaceFirst(";.*", ";INIT=insert into sessions values (true)");

      Synod.Outcome outcome =
          Synod.run(
              "saga", "cancel", "--waiting", "--by", "ann", "--schema", "shop", "--store", url);

      assertThat(outcome.out()).startsWith("1 of 1 sagas");
      assertThat(Sql.numbers(own, "select count(*) from sessions")).containsExactly(1L);
    }
  }

  @Test
  void aDryRunPredictsTheResultAndChangesNothing() throws InterruptedException {
    sleeping("mail").run("1", new Order(""));
    long revision = store.read(KEY).orElseThrow().revision();
    assertThat(saga("cancel --waiting --dry-run").out())
        .contains(KEY + " would be compensated", "cannot cancel 'saga/mail/1'", "Dry run: 1 of 2");
    assertThat(saga("force " + KEY + " --dry-run --by ann").out()).contains("would be terminated");
    assertThat(saga("signal " + KEY + " paid --dry-run").err()).contains("--dry-run applies only");
    assertThat(store.read(KEY).orElseThrow().revision()).isEqualTo(revision);
  }

  @Test
  @Timeout(120)
  void aSagaThatAnInstanceCannotContinueIsListedAsStranded() throws InterruptedException {
    SagaRecovery recovery = sleeping("order").recoverEvery(Duration.ofMinutes(1));
    try (recovery) {
      while (SagaOperator.over(store).stranded().isEmpty() && !Thread.interrupted()) {
        LockSupport.parkNanos(10_000_000);
      }
    }
    assertThat(saga("list").out()).contains("1 saga named 'order' is stranded", "paid?");
    JsonNode list = JsonMapper.shared().readTree(saga("list --waiting --json").out());
    assertThat(list.at("/sagas/0/reason").asString()).startsWith("stranded");
    assertThat(list.at("/stranded/0/count").asInt()).isOne();
    assertThat(saga("cancel " + KEY + " --by ann").err()).contains("does not continue until");
  }
}
