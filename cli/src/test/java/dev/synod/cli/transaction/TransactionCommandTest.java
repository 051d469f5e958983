package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ErrorMessage;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.Terminal;
import dev.synod.patterns.commit.Branch;
import dev.synod.patterns.commit.Decision;
import dev.synod.patterns.commit.InDoubt;
import dev.synod.patterns.commit.Participant;
import dev.synod.patterns.commit.TransactionId;
import dev.synod.patterns.commit.TwoPhaseCommit;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Nonce;
import dev.synod.stores.h2.H2Store;
import dev.synod.stores.jdbc.Schema;
import dev.synod.testing.Large;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TransactionCommandTest {

  private static final TransactionId ID = new TransactionId(new Nonce(1, 2), new Nonce(3, 4));

  @TempDir private Path folder;

  /** A database in which one transaction is in doubt. */
  private record Doubtful(String name, String url) implements Participant<String> {

    @Override
    public Branch<String> begin(TransactionId transaction) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<InDoubt> inDoubt() {
      return List.of(new InDoubt(ID, name, Duration.ofMinutes(2)));
    }

    @Override
    public boolean end(TransactionId transaction, Decision decision) {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeEach
  void create() {
    H2Store.open(folder.resolve("store"), Durability.POWER_LOSS).close();
  }

  private String transaction(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Terminal terminal = new Terminal(new PrintStream(out), new PrintStream(out), Map.of(), false);
    String store = "jdbc:h2:file:" + folder.resolve("store") + ";USER=synod";
    Map<String, String> environment =
        Map.of("SYNOD_STORE", store, "SYNOD_DATABASES", " orders=jdbc:a  stock=jdbc:b");
    CommandLine line =
        new CommandLine(new TransactionCommand(terminal, environment, Doubtful::new));
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionExceptionHandler((exception, command, parsed) -> {
      terminal.line(String.valueOf(ErrorMessage.of(exception)));
      return ExitStatus.BAD_INPUT;
    });
    int status = line.execute(arguments);
    terminal.flush();
    return status + " " + out.toString(StandardCharsets.UTF_8);
  }

  @Test
  @Large
  void transactionInDoubtIsListedAndDecidedOnce() {
    assertThat(transaction("list")).startsWith("0 ").contains("orders", "stock", "120", "none");

    assertThat(transaction("commit", ID.toString(), "--by", "ann: stock has shipped"))
        .isEqualTo(
            "0 Recorded the decision for "
                + ID
                + ": committed. It will be applied at the next recovery pass.\n");
    assertThat(transaction("list")).contains("committed").doesNotContain("none");
    assertThat(transaction("rollback", ID.toString(), "--by", "bob"))
        .isEqualTo("2 transaction: \"" + ID + "\" already has a decision: committed\n");
    try (H2Store store = H2Store.open(folder.resolve("store"), Durability.POWER_LOSS)) {
      assertThat(TwoPhaseCommit.over(store).decision(ID)).contains(Decision.COMMITTED);
    }
  }

  @Test
  @Large
  void aDecisionIsRecordedInTheNamedSchema() {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:file:" + folder.resolve("store") + ";WRITE_DELAY=0");
    database.setUser("synod");
    H2Store.createSchema(database, Schema.named("shop"));

    assertThat(transaction("commit", ID.toString(), "--schema", "shop", "--by", "ann"))
        .startsWith("0 ");

    assertThat(transaction("list", "--schema", "shop")).contains("committed");
    assertThat(transaction("list")).contains("none").doesNotContain("committed");
    assertThat(transaction("list", "--schema", "a;b")).startsWith("2 --schema: ");
  }

  @Test
  void missingAndUnknownArgumentsAreNamed() {
    assertThat(transaction("commit", "17", "--by", "ann"))
        .isEqualTo(
            "2 transaction: \"17\" not found. Run 'transaction list' to see the in-doubt"
                + " transactions.\n");
    assertThat(Synod.run("transaction", "mend").err())
        .isEqualTo("synod: ACTION: found \"mend\", expected one of list, commit, rollback\n");
    assertThat(Synod.run("transaction", "commit", "17", "--by", " ").err())
        .isEqualTo("synod: transaction commit: missing --by\n");
    assertThat(Synod.run("transaction", "list", "17").err())
        .isEqualTo("synod: transaction list: unexpected argument 17\n");
    assertThat(Synod.run("transaction", "list").err())
        .isEqualTo(
            "synod: transaction: no database specified. Pass --database NAME=URL for each"
                + " participant, or set SYNOD_DATABASES.\n");
    assertThat(Synod.run("transaction", "list", "--database", "jdbc:h2:x").err())
        .isEqualTo("synod: --database: the name is missing, expected NAME=URL\n");
    assertThat(Synod.run("transaction", "list", "--database", "a=jdbc:h2:x;PASSWORD=no").err())
        .contains("--database: expected a postgresql://, mariadb:// or mysql:// URL");
  }
}
