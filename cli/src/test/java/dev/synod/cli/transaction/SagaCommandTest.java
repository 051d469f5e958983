package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.patterns.lease.Backoff;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Essential;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Essential
class SagaCommandTest {

  private static final String KEY = "saga/checkout/order-17";

  private static final SagaOptions ONE_ATTEMPT =
      new SagaOptions(Duration.ofSeconds(30), Duration.ofDays(7), 1, Backoff.DEFAULT, true);

  @TempDir private Path folder;

  private record Order(String item) {}

  /** Parks a saga whose letter cannot be printed. */
  @BeforeEach
  void park() throws InterruptedException {
    Saga<Order> checkout =
        Saga.of("checkout", Order.class)
            .then(
                "letter",
                (order, key) -> {
                  throw new IOException("no\u001b[31m paper");
                });
    try (H2Store store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH)) {
      assertThat(
              new Sagas<>(Leases.over(store), ONE_ATTEMPT, checkout, List.of())
                  .run("order-17", new Order("hat")))
          .isInstanceOf(SagaOutcome.Parked.class);
    }
  }

  private Synod.Outcome saga(String... arguments) {
    String[] all = new String[arguments.length + 3];
    all[0] = "saga";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    all[arguments.length + 1] = "--store";
    all[arguments.length + 2] = "jdbc:h2:file:" + folder.resolve("store") + ";USER=synod";
    return Synod.run(all);
  }

  @Test
  @Large
  void parkedSagaIsListedAndRetried() {
    Synod.Outcome listed = saga("list");
    assertThat(listed.out()).as(listed.err()).contains(KEY, "letter", "no\\u001b[31m paper");

    Synod.Outcome retried = saga("retry", KEY, "--by", "ann: paper is there");

    assertThat(retried.status()).as(retried.err()).isEqualTo(ExitStatus.DONE);
    assertThat(retried.out()).contains(KEY + " will resume");
    assertThat(saga("list").out()).isEqualTo("No sagas require operator action.\n");
    assertThat(saga("list", "--open").out()).contains(KEY, "not running in any process");
    assertThat(saga("force", "saga/checkout/18", "--by", "bob").err())
        .contains("not found. Run 'saga list --open'");
  }

  @Test
  @Large
  void manyAreDecidedByStepAndReason() {
    assertThat(saga("list", "--step", "card").out())
        .isEqualTo("No sagas require operator action.\n");
    assertThat(saga("skip", "--reason", "no ink", "--by", "ann").out())
        .isEqualTo("0 of 0 sagas will resume at the next recovery pass\n");

    Synod.Outcome cancelled = saga("cancel", "--step", "letter", "--by", "ann");
    assertThat(cancelled.out())
        .contains("at step 'letter': the saga can no longer be compensated")
        .contains("0 of 1 sagas will be compensated at the next recovery pass");
    assertThat(saga("force", "--step", "letter", "--because", "paper", "--by", "ann").out())
        .isEqualTo("1 of 1 sagas were terminated\n");
    assertThat(saga("list", "--open").out()).isEqualTo("No unfinished sagas.\n");
  }

  @Test
  void missingArgumentsAreNamed() {
    assertThat(saga("skip", KEY).err()).isEqualTo("synod: saga skip: missing --by\n");
    assertThat(saga("force").err()).isEqualTo("synod: saga force: missing SAGA\n");
    assertThat(saga("mend").err())
        .isEqualTo(
            "synod: ACTION: found \"mend\", expected one of list, retry, skip, force, cancel,"
                + " signal\n");
    assertThat(saga("list", KEY, "--by", "ann").err())
        .isEqualTo("synod: saga list: unexpected argument " + KEY + "\n");
  }

  @Test
  @Large
  void missingStoreIsNamedWithoutPassword() {
    Synod.Outcome outcome =
        Synod.run("saga", "list", "--store", "jdbc:h2:file:" + folder + "/none;PASSWORD=secret");

    assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
    assertThat(outcome.err()).contains("--store: jdbc:h2:file:").doesNotContain("secret");
    assertThat(Synod.run("saga", "list", "--store", "redis://me:secret@host").err())
        .contains("--store: expected a postgresql://, mariadb:// or mysql:// URL")
        .doesNotContain("secret");
  }

  @Test
  @Large
  void anInvalidKeyOrNameIsBadInput() {
    for (String text : List.of("a\tb", "x".repeat(600))) {
      assertThat(
              List.of(
                  saga("retry", "saga/checkout/" + text, "--by", "ann"),
                  saga("list", "--name", text)))
          .allSatisfy(outcome -> {
            assertThat(outcome.status()).isEqualTo(ExitStatus.BAD_INPUT);
            assertThat(outcome.err()).hasLineCount(1).contains("key must be");
          });
    }
  }

  @ParameterizedTest
  @CsvSource({"'', '', true, 2", "'', y, true, 0", "--yes, n, false, 0", "</dev/null, n, false, 0"})
  @EnabledOnOs(OS.LINUX)
  @RequiresTool("script")
  void onlyAPersonAtATerminalMustConfirm(String suffix, String typed, boolean asks, int status)
      throws Exception {
    String command =
        "\"$JAVA\" -XX:TieredStopAtLevel=1 dev.synod.cli.Main saga force --open --name checkout"
            + " --by ann --store \"$STORE\" ";
    ProcessBuilder terminal = new ProcessBuilder("script", "-qec", command + suffix, "/dev/null");
    terminal.environment().put("SHELL", "/bin/sh");
    terminal.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    terminal.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    terminal.environment().put("STORE", "jdbc:h2:file:" + folder.resolve("store") + ";USER=synod");
    Process process = terminal.redirectErrorStream(true).start();
    process.outputWriter().append(typed).append('\n').flush();
    String screen = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(screen).isEqualTo(status);
    assertThat(screen.contains("[y/N]")).as(screen).isEqualTo(asks);
    assertThat(saga("list").out().contains(KEY)).isEqualTo(status != ExitStatus.DONE);
  }
}
