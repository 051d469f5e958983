package dev.synod.patterns.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@link StepGuard} keeps on a database, whatever its isolation. */
public interface StepGuardContract {

  /** Rounds of a race, each for one key. */
  int ROUNDS = 10;

  /** Whether the database has ended a transaction that has to be tried again. */
  default boolean isRolledBack(SQLException failure) {
    String state = failure.getSQLState();
    return state != null && state.startsWith("40");
  }

  /** A new connection to a database of this test's own, in its usual isolation. */
  Connection connection() throws SQLException;

  @BeforeEach
  default void createTables() throws SQLException {
    dropTables();
    execute(StepGuard.DDL, "create table effect (name varchar(64) not null, amount int not null)");
  }

  @AfterEach
  default void dropTables() throws SQLException {
    execute("drop table if exists effect", "drop table if exists synod_step");
  }

  private void execute(String... statements) throws SQLException {
    try (Connection connection = connection();
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** What a participant does in one transaction. */
  interface Work {
    /** Does it, and says whether it had an effect; the caller commits. */
    boolean in(Connection connection) throws SQLException, StepRefusedException;
  }

  private boolean transaction(Work work) throws SQLException, StepRefusedException {
    try (Connection connection = connection()) {
      connection.setAutoCommit(false);
      try {
        boolean result = work.in(connection);
        connection.commit();
        return result;
      } finally {
        connection.rollback();
      }
    }
  }

  private static void effect(Connection connection, String key, int amount) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("insert into effect (name, amount) values (?, ?)")) {
      insert.setString(1, key);
      insert.setInt(2, amount);
      insert.executeUpdate();
    }
  }

  private static boolean act(Connection connection, String key)
      throws SQLException, StepRefusedException {
    boolean begins = StepGuard.begins(connection, key);
    if (begins) {
      effect(connection, key, 1);
    }
    return begins;
  }

  private static boolean undo(Connection connection, String key) throws SQLException {
    boolean undoes = StepGuard.undoes(connection, key);
    if (undoes) {
      effect(connection, key, -1);
    }
    return undoes;
  }

  /** The amounts of all effects, in the order in which they were written. */
  private List<Integer> effects(String key) throws SQLException {
    List<Integer> amounts = new ArrayList<>();
    try (Connection connection = connection();
        PreparedStatement select =
            connection.prepareStatement("select amount from effect where name = ?")) {
      select.setString(1, key);
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          amounts.add(rows.getInt(1));
        }
      }
    }
    return amounts;
  }

  private void assertRefused(String key) {
    assertThatExceptionOfType(StepRefusedException.class)
        .isThrownBy(() -> transaction(connection -> act(connection, key)))
        .withMessageContaining("has already been compensated");
  }

  @Test
  default void anActionHasItsEffectOnceAndSoHasItsCompensation() throws Exception {
    assertThat(transaction(connection -> act(connection, "step"))).isTrue();
    assertThat(transaction(connection -> act(connection, "step"))).isFalse();
    assertThat(transaction(connection -> undo(connection, "step"))).isTrue();
    assertThat(transaction(connection -> undo(connection, "step"))).isFalse();
    assertRefused("step");
    assertThat(effects("step")).containsExactlyInAnyOrder(1, -1);
  }

  @Test
  default void aStepInATransactionOfItsOwnLeavesAllOfItsEffectOrNothing() throws Exception {
    StepKey key = new StepKey("checkout", "17", "charge");
    StepGuard.Effect charge = connection -> effect(connection, "17", 1);
    assertThatIllegalStateException()
        .isThrownBy(() ->
            StepGuard.once(
                this::connection,
                key,
                connection -> {
                  charge.on(connection);
                  throw new IllegalStateException("on second thoughts");
                }));
    assertThat(effects("17")).isEmpty();

    assertThat(StepGuard.once(this::connection, key, charge)).isTrue();
    assertThat(StepGuard.once(this::connection, key, charge)).isFalse();
    assertThat(StepGuard.undo(this::connection, key, connection -> effect(connection, "17", -1)))
        .isTrue();
    assertThatExceptionOfType(StepRefusedException.class)
        .isThrownBy(() -> StepGuard.once(this::connection, key, charge));
    assertThat(effects("17")).containsExactlyInAnyOrder(1, -1);
  }

  @Test
  default void theTableIsCreatedOnceAndSaysHowOldItsRowsAre() throws Exception {
    transaction(connection -> act(connection, "step"));
    execute(StepGuard.DDL, "delete from synod_step where noted_at < '2020-01-01 00:00:00'");
    assertThat(transaction(connection -> act(connection, "step"))).isFalse();
  }

  /** One step in sixteen looks at the rows next to it. */
  @Test
  default void oldRowsAreDeleted() throws Exception {
    StepKey key;
    int steps = 0;
    do {
      key = new StepKey("checkout", String.valueOf(steps++), "charge");
      StepGuard.once(this::connection, key, connection -> {});
    } while (rows("where step_hash like '___0%'") == 0);
    execute(
        "insert into synod_step (step_hash, step, undone, noted_at) select"
            + " concat(substring(step_hash, 1, 4), 'aaaa'), 'old', 0, '2020-01-01 00:00:00'"
            + " from synod_step where step_hash like '___0%'");
    assertThat(rows("where step = 'old'")).isOne();

    assertThat(StepGuard.once(this::connection, key, connection -> {})).isFalse();
    assertThat(rows("where step = 'old'")).isZero();
    assertThat(rows("")).isEqualTo(steps);
  }

  private int rows(String which) throws SQLException {
    try (Connection connection = connection();
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery("select count(*) from synod_step " + which)) {
      count.next();
      return count.getInt(1);
    }
  }

  @Test
  default void aCompensationWithoutAnActionHasNoEffectAndRefusesTheActionThatIsLate()
      throws Exception {
    assertThat(transaction(connection -> undo(connection, "step"))).isFalse();
    assertRefused("step");
    assertThat(transaction(connection -> undo(connection, "step"))).isFalse();
    assertThat(effects("step")).isEmpty();
  }

  @Test
  default void whatIsRolledBackHasNotBegun() throws Exception {
    try (Connection connection = connection()) {
      connection.setAutoCommit(false);
      assertThat(act(connection, "step")).isTrue();
      connection.rollback();
    }
    assertThat(transaction(connection -> act(connection, "step"))).isTrue();
    assertThat(effects("step")).containsExactly(1);
  }

  @Test
  default void whatTheCallerWroteBeforeIsThereAfterAStepThatHadItsEffect() throws Exception {
    transaction(connection -> act(connection, "step"));
    transaction(connection -> {
      effect(connection, "before", 1);
      assertThat(act(connection, "step")).isFalse();
      effect(connection, "after", 1);
      return true;
    });
    assertThat(effects("before")).containsExactly(1);
    assertThat(effects("after")).containsExactly(1);
  }

  /** Among them one with a letter that would be cut in two, and some that no column may hold. */
  @Test
  default void keysThatACollationOrAColumnTakesForTheSameAreDifferent() throws Exception {
    String wide = "\ud83c\udfa9";
    String longest = "x" + wide.repeat(200);
    for (String key :
        List.of("a", "A", "a ", "\u00e4", "\u0430", "a\0", wide, longest, longest + "1")) {
      assertThat(transaction(connection -> StepGuard.begins(connection, key))).as(key).isTrue();
      assertThat(transaction(connection -> StepGuard.begins(connection, key))).as(key).isFalse();
    }
  }

  /** A transaction sees what was there when it began, if the database isolates it so. */
  @Test
  default void aTransactionThatHasReadBeforeTheCompensationIsNotLetIn() throws Exception {
    try (Connection early = connection()) {
      early.setAutoCommit(false);
      early.createStatement().executeQuery("select amount from effect").close();
      transaction(connection -> undo(connection, "step"));
      assertThatExceptionOfType(Exception.class)
          .isThrownBy(() -> act(early, "step"))
          .satisfies(this::isRefusalOrRollback);
      early.rollback();
    }
  }

  @Test
  default void aCompensationThatHasReadBeforeTheActionUndoesItAtTheLatestWhenItIsTriedAgain()
      throws Exception {
    try (Connection early = connection()) {
      early.setAutoCommit(false);
      early.createStatement().executeQuery("select amount from effect").close();
      transaction(connection -> act(connection, "step"));
      try {
        assertThat(undo(early, "step")).isTrue();
        early.commit();
      } catch (SQLException failure) {
        isRefusalOrRollback(failure);
        early.rollback();
        assertThat(transaction(connection -> undo(connection, "step"))).isTrue();
      }
    }
    assertThat(effects("step")).containsExactlyInAnyOrder(1, -1);
  }

  private void isRefusalOrRollback(Exception failure) {
    if (failure instanceof SQLException sql) {
      assertThat(isRolledBack(sql)).as("%s", sql).isTrue();
    } else {
      assertThat(failure).isInstanceOf(StepRefusedException.class);
    }
  }

  @Test
  default void whoeverComesWhileTheActionIsAtWorkWaitsForItsEnd() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(1);
        Connection first = connection()) {
      first.setAutoCommit(false);
      for (boolean commits : new boolean[] {true, false}) {
        String key = "action " + commits;
        act(first, key);
        Future<Boolean> second = threads.submit(() -> again(other -> act(other, key)));
        end(first, commits);
        assertThat(second.get()).isEqualTo(!commits);
        assertThat(effects(key)).containsExactly(1);

        String undone = "compensation " + commits;
        act(first, undone);
        Future<Boolean> undoing = threads.submit(() -> again(other -> undo(other, undone)));
        end(first, commits);
        assertThat(undoing.get()).isEqualTo(commits);
        assertThat(effects(undone).stream().mapToInt(Integer::intValue).sum()).isZero();
      }
    }
  }

  private static void end(Connection connection, boolean commits) throws SQLException {
    if (commits) {
      connection.commit();
    } else {
      connection.rollback();
    }
  }

  /** Two processes at work on one saga, and one that undoes it. */
  @Test
  default void whateverComesAtOnceEachEffectIsThereOnceAndNoneAfterItsCompensation()
      throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      SplittableRandom random = new SplittableRandom(1);
      for (int round = 0; round < ROUNDS; round++) {
        String key = "step " + round;
        boolean undone = random.nextBoolean();
        Future<Boolean> one = threads.submit(() -> again(connection -> act(connection, key)));
        Future<Boolean> two = threads.submit(() -> again(connection -> act(connection, key)));
        Future<Boolean> three =
            threads.submit(() -> undone && again(connection -> undo(connection, key)));
        int acted = (hadEffect(one) ? 1 : 0) + (hadEffect(two) ? 1 : 0);
        boolean compensated = hadEffect(three);

        assertThat(acted).as(key).isEqualTo(undone && !compensated ? 0 : 1);
        assertThat(effects(key)).as(key).hasSize(acted + (compensated ? 1 : 0));
      }
    }
  }

  private boolean again(Work work) throws SQLException, StepRefusedException {
    while (true) {
      try {
        return transaction(work);
      } catch (SQLException failure) {
        if (!isRolledBack(failure)) {
          throw failure;
        }
      }
    }
  }

  private static boolean hadEffect(Future<Boolean> step) throws Exception {
    try {
      return step.get();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof StepRefusedException) {
        return false;
      }
      throw failure;
    }
  }

  /** A deadlock ends the transaction on most engines, and the next statement begins another. */
  @Test
  default void anEffectThatOutlivesItsTransactionFailsAndChangesNothing() throws Exception {
    StepKey key = new StepKey("order", "17", "debit");
    StepGuard.Effect debit = connection -> effect(connection, "debit", 1);
    StepGuard.Effect rolledBack =
        connection -> {
          debit.on(connection);
          connection.rollback();
          debit.on(connection);
        };

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> StepGuard.once(this::connection, key, rolledBack))
        .withMessageContaining("had rolled back its transaction");
    assertThat(StepGuard.once(this::connection, key, debit)).isTrue();
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> StepGuard.undo(this::connection, key, rolledBack));

    assertThat(effects("debit")).containsExactly(1);
    assertThat(StepGuard.undo(this::connection, key, connection -> {})).isTrue();
  }

  @Test
  default void anEffectThatCatchesAnErrorEitherCommitsOrFails() throws Exception {
    boolean reported;
    try {
      reported =
          StepGuard.once(
              this::connection,
              new StepKey("order", "17", "debit"),
              connection -> {
                effect(connection, "debit", 1);
                try (Statement insert = connection.createStatement()) {
                  assertThatExceptionOfType(SQLException.class)
                      .isThrownBy(() -> insert.execute("insert into effect values (null, null)"));
                }
              });
    } catch (SQLException aborted) {
      reported = false;
    }

    assertThat(effects("debit")).hasSize(reported ? 1 : 0);
  }
}
