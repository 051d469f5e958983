package dev.synod.junit.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.core.fault.FaultKind;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Event.Memory;
import dev.synod.junit.trace.Event.Result;
import dev.synod.junit.trace.Event.Target;
import dev.synod.junit.trace.Trace;
import dev.synod.testing.Large;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExplanationTest {

  private static final Result NO_ROWS = new Result.Rows(List.of("id"), List.of(), 0);

  private final List<Trace.Line> lines = new ArrayList<>();

  private void add(String thread, Event event) {
    lines.add(new Trace.Line(lines.size(), thread, event, "Shop.java:" + (lines.size() + 1)));
  }

  private void sql(String thread, String sql, Result result) {
    int isolation = Connection.TRANSACTION_READ_COMMITTED;
    add(thread, new Event.Statement(thread.hashCode(), sql, false, isolation, result));
  }

  private void read(String thread, String sql) {
    sql(thread, sql, new Result.Rows(List.of("n"), List.of(List.of("100")), 1));
  }

  private void write(String thread, String sql) {
    sql(thread, sql, new Result.Updated(1));
  }

  private void commit(String thread, String sql) {
    write(thread, sql);
    add(thread, new Event.Commit(thread.hashCode(), null));
  }

  private void call(String thread, Target target, String what) {
    add(thread, new Event.Call(target, what, true, ""));
  }

  private void fault(String thread, Fault fault) {
    add(thread, new Event.Injected(fault, fault.description()));
  }

  private String explanation() {
    return Explanation.of(lines).orElseThrow();
  }

  private void assertNames(FaultKind anomaly) {
    assertThat(explanation())
        .contains("(✗): " + anomaly.title() + ".", "usual fix: ")
        .doesNotContain("no tested repair");
  }

  @Test
  void aLostUpdateIsShownWithAColumnPerRequestAndWithoutTheSetUp() {
    commit("test", "insert into account values (1, 100)");
    read("ann", "select a1_0.n from account a1_0 where a1_0.id=1");
    read("bob", "select n from account where id=1");
    commit("bob", "update account set n=70 where id=1");
    commit("ann", "update account set n=20 where id=1");

    assertThat(explanation())
        .startsWith(
            """
              ann                                        │ bob                                        │
            ✗ select n from account where id=1 → 100     │                                            │ Shop.java:3
                                                         │ select n from account where id=1 → 100     │ Shop.java:4
            ✗                                            │ update account set n=70 where id=1 → 1 row │ Shop.java:5
                                                         │ COMMIT                                     │ Shop.java:6
            ✗ update account set n=20 where id=1 → 1 row │                                            │ Shop.java:7
              COMMIT                                     │                                            │ Shop.java:8
            likely anomaly (✗): lost update. ann read a row of account without the update by bob\
            """);
  }

  @Test
  void aLostUpdateMarksTheQueryThatReturnedTheRow() {
    sql("ann", "select id from account where code='x'", NO_ROWS);
    for (String id : List.of("1", "3")) {
      Result row = new Result.Rows(List.of("id"), List.of(List.of(id)), 1);
      sql("ann", "select id from account where code='c" + id + "'", row);
    }
    commit("bob", "update account set code='c3', n=70 where id=3");
    commit("ann", "update account set code='c3', n=20 where id=3");

    assertNames(FaultKind.LOST_UPDATE);
    assertThat(explanation().lines().filter(line -> line.startsWith("✗ select")))
        .singleElement()
        .asString()
        .contains("code='c3'");
  }

  @ParameterizedTest
  @CsvSource({"23505, duplicate key value", "23000, Duplicate entry"})
  void anInsertThatAUniqueKeyRefusesAfterACheckIsARace(String state, String message) {
    sql("ann", "select id from item where id=1", NO_ROWS);
    commit("bob", "insert into item (id) values (1)");
    sql("ann", "insert into item (id) values (1)", new Result.Failed(state, message));

    assertNames(FaultKind.UNHANDLED_DUPLICATE);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void aFailedVersionCheckOrSerializationIsAWriteConflict(boolean versioned) {
    read("ann", "select n from item where id=1");
    commit("bob", "update item set n=2, version=1 where id=1 and version=0");
    sql(
        "ann",
        "update item set n=3, version=1 where id=1 and version=0",
        versioned ? new Result.Updated(0) : new Result.Failed("40001", "could not serialize"));
    read("ann", "select n from item where id=1");

    assertNames(FaultKind.REFUSED_UPDATE);
  }

  @ParameterizedTest
  @CsvSource({"put, true", "evict, false"})
  void aCachePutInATransactionThatFailsIsNamed(String operation, boolean named) {
    write("ann", "update item set n=2 where id=1");
    call("ann", Target.CACHE, "cache items." + operation + "(1)");
    fault("ann", Fault.COMMIT_FAILURE);

    assertThat(explanation().contains(FaultKind.UNCOMMITTED_CACHE.title())).isEqualTo(named);
  }

  @Test
  void theNextTaskOfAPoolThreadDoesNotActOnAnEarlierRead() {
    for (String thread : List.of("task-1", "task-2")) {
      read(thread, "select n from stock where id=1");
      commit(thread, "update stock set n=n-1 where id=1");
    }
    commit("task-1", "delete from reservation where id=7");

    assertThat(explanation()).endsWith("none of the common ones was recognized\n");
  }

  @Test
  void requestsThatDoNotOverlapOrShareNoRowHaveNoAnomaly() {
    read("ann", "select n from account where id=1");
    read("bob", "select n from account where id=2");
    commit("bob", "update account set n=70 where id=2");
    commit("ann", "update account set n=20 where id=1");
    read("cy", "select n from account where id=1");
    commit("cy", "update account set n=10 where id=1");

    assertThat(explanation())
        .endsWith("none of the common ones was recognized\n")
        .doesNotContain("✗");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          select n from cart where id in (21, 22)    | update cart set n=1 where id in (11, 12)
          select n from cart where owner='ann'       | insert into cart (owner, n) values ('bob', 1)
          select c.n from cart c where c.id='21'     | delete from cart where id=11
          select n from cart where owner='ann'       | update cart set gone=1 where n=7
          """)
  void aWriteOfOtherRowsIsNotPartOfTheAnomaly(String query, String otherRows) {
    read("ann", query);
    read("ann", "select n from stock where id=1");
    commit("bob", otherRows);
    commit("bob", "update stock set n=n-1 where id=1");
    commit("ann", "update cart set n=1, gone=1 where id in (21, 22)");
    commit("ann", "update stock set n=n-1 where id=1");

    assertThat(explanation()).contains("check-then-act. ann checked stock without");
  }

  @Test
  void aJoinIsNotKeptApartFromAWriteByTheKeyOfItsOtherTable() {
    read("ann", "select s.n from cart c join stock s on s.id=c.item where c.id=21");
    commit("bob", "update stock set n=99 where id=1");
    commit("ann", "update stock set n=99 where id=1");

    assertNames(FaultKind.LOST_UPDATE);
  }

  @Test
  void eachOfSeveralStatementsInOneStringCounts() {
    String both = "update stock set n=n-1 where id=1; update stock set n=n-1 where id=2 and n>0;";
    read("ann", "select n from stock where id=1");
    commit("bob", both);
    sql("ann", both, new Result.UpdatedFirst(1));
    add("ann", new Event.Commit("ann".hashCode(), null));

    assertNames(FaultKind.CHECK_THEN_INSERT);
    assertThat(explanation().replaceAll("[\\s│]+|Shop.java:\\d", " ")).contains("first statement");
  }

  @Test
  void anEqualStatusAndATimestampAreNoLostUpdate() {
    read("ann", "select status from orders where id=1");
    commit("bob", "update orders set status=2, changed='2030-01-01 00:00:01' where id=1");
    commit("ann", "update orders set status=2, changed='2030-01-01 00:00:02' where id=1");

    assertNames(FaultKind.CHECK_THEN_INSERT);
  }

  @Test
  void theRequestThatActsLastIsBlamedAndItsSnapshotIsNamed() {
    for (String name : List.of("bob", "ann", "bob")) {
      String sql = lines.isEmpty() ? "select id from item" : "select id from stock where sku=1";
      int isolation = Connection.TRANSACTION_REPEATABLE_READ;
      add(name, new Event.Statement(name.hashCode(), sql, false, isolation, NO_ROWS));
      if (lines.size() > 1) {
        commit(name, "insert into stock (sku) values (1)");
      }
    }

    assertThat(explanation()).contains("bob checked stock", "older than the commit of ann");
  }

  @Test
  void anUpdateThatFindsItsRowGoneIsMarked() {
    read("ann", "select n from orders where id=1");
    commit("bob", "delete from orders where id=1");
    sql("ann", "update orders set n=1 where id=1", new Result.Updated(0));
    commit("ann", "update stock set n=n-1 where id=7");

    assertThat(explanation()).contains("✗ update orders");
  }

  @Test
  void anUpdateThatRolledBackIsNotLost() {
    read("ann", "select n from account where id=1");
    write("bob", "update account set n=70 where id=1");
    add("bob", new Event.Rollback("bob".hashCode()));
    commit("ann", "update account set n=20 where id=1");

    assertThat(explanation()).doesNotContain("lost update");
  }

  @Test
  void aDecrementAfterAStaleCheckIsCheckThenAct() {
    read("ann", "SELECT n FROM `stock` WHERE id = 1");
    read("bob", "SELECT n FROM `stock` WHERE id = 1");
    commit("bob", "UPDATE shop.stock SET n = n - 1 WHERE id = 1");
    commit("ann", "UPDATE shop.stock SET n = n - 1 WHERE id = 1");

    assertNames(FaultKind.CHECK_THEN_INSERT);
  }

  @Test
  void twoInsertsAfterEmptyChecksAreCheckThenAct() {
    sql("ann", "/* exists */ select id from users where name='update x'", NO_ROWS);
    sql("bob", "select id from users where name='update x'", NO_ROWS);
    commit("ann", "insert into users (name) values ('update x')");
    commit("bob", "insert into users (name) values ('update x')");

    assertNames(FaultKind.CHECK_THEN_INSERT);
  }

  @Test
  void anOrphanOfADeletedRowNeedsALockAndNoUniqueKey() {
    read("ann", "select n from link where id=1");
    sql("bob", "select id from click where link_id=1", NO_ROWS);
    commit("ann", "insert into click (link_id) values (1)");
    commit("bob", "delete from link where id=1");

    assertNames(FaultKind.WRITE_SKEW);
    assertThat(explanation()).doesNotContain("unique");
  }

  @Test
  void aDeletionThatIsAlsoLoggedNeedsALock() {
    read("ann", "select n from link where id=1");
    sql("bob", "select id from click where link_id=1", NO_ROWS);
    commit("ann", "insert into click (link_id) values (1)");
    commit("ann", "insert into audit (text) values ('click')");
    commit("bob", "delete from link where id=1");
    commit("bob", "insert into audit (text) values ('deletion')");

    assertNames(FaultKind.WRITE_SKEW);
  }

  @Test
  void aDeletionThatDetachesTheChildRowsNeedsALock() {
    read("ann", "select n from link where id=1");
    read("ann", "select count(*) from click where link_id=1");
    read("bob", "select id from click where link_id=1");
    commit("ann", "insert into click (link_id) values (1)");
    commit("bob", "update click set link_id=null where id=7");
    commit("bob", "delete from link where id=1");

    assertNames(FaultKind.WRITE_SKEW);
  }

  @Test
  void aDuplicateNeedsAUniqueKeyAlthoughItsRequestAlsoDeletes() {
    sql("ann", "select id from booking where seat=1", NO_ROWS);
    sql("bob", "select id from booking where seat=1", NO_ROWS);
    commit("ann", "insert into booking (seat) values (1)");
    commit("bob", "insert into booking (seat) values (1)");
    commit("bob", "delete from cart where id=2");

    assertNames(FaultKind.CHECK_THEN_INSERT);
  }

  @Test
  void updatesOfDifferentRowsAfterACommonCheckAreWriteSkew() {
    read("ann", "select count(*) from doctor where on_call");
    read("bob", "select count(*) from doctor where on_call");
    commit("ann", "update doctor set on_call=false where id=1");
    commit("bob", "update doctor set on_call=false where id=2");

    assertNames(FaultKind.WRITE_SKEW);
  }

  @Test
  void aTransferBetweenTwoReadsIsReadSkew() {
    read("ann", "select n from account where id=1");
    write("bob", "update account set n=n-1 where id=1");
    commit("bob", "update account set n=n+1 where id=2");
    read("ann", "select n from account where id=2");

    assertNames(FaultKind.READ_SKEW);

    add("bob", new Event.Note("throws IllegalStateException"));
    assertUnnamed();
  }

  @Test
  void aChangeThatALaterPollFindsIsNoReadSkew() {
    read("poller", "select n from task");
    commit("worker", "update task set n=1 where id=1");
    add("poller", new Event.Commit("poller".hashCode(), null));
    Event again = lines.getFirst().event();
    lines.add(new Trace.Line(30_000_000_000L, "poller", again, "Shop.java:1"));

    assertUnnamed();
  }

  @Test
  void anAbortedTransactionShowsADeadlock() {
    sql("ann", "update a set n=1", new Result.Failed("40P01", "deadlock detected"));

    assertNames(FaultKind.DEADLOCK);
  }

  @Test
  void twoJobsThatSendTheSameMailAreDuplicateWork() {
    read("a", "select id from mail where sent=false");
    read("b", "select id from mail where sent=false");
    for (String job : List.of("a", "b")) {
      call(job, Target.SERVICE, "POST /mail 1");
      commit(job, "update mail set sent=true where id=1");
    }

    assertNames(FaultKind.DUPLICATE_WORK);
  }

  @Test
  void twoDifferentMessagesAreNoDuplicateWork() {
    for (String listener : List.of("a", "b")) {
      add(listener, new Event.Delivery("payment " + listener));
      read(listener, "select balance from wallet where id=1");
    }
    for (String listener : List.of("a", "b")) {
      call(listener, Target.SERVICE, "POST /points");
      commit(listener, "update wallet set balance=2 where id=1");
    }

    assertNames(FaultKind.LOST_UPDATE);
  }

  @Test
  void aLockThatEndsInsideTheTransactionIsNamed() {
    for (String name : List.of("ann", "bob")) {
      call(name, Target.SERVICE, "Locks.lock(7, " + name + ")");
      read(name, "select count(*) from booking where seat = 7");
      write(name, "insert into booking values (7)");
      call(name, Target.SERVICE, "Locks.unlock(7)");
    }
    add("bob", new Event.Commit("bob".hashCode(), null));
    add("ann", new Event.Commit("ann".hashCode(), null));

    assertNames(FaultKind.UNLOCK_BEFORE_COMMIT);
  }

  @Test
  void threadsOfDifferentProcessesSaySo() {
    for (String process : List.of("east", "west")) {
      lines.add(
          new Trace.Line(0, "job", process, new Event.Response(true, "returns"), "", List.of()));
    }

    assertThat(explanation()).startsWith("  job (east) │ job (west) │");
  }

  @Test
  void aPollBetweenTwoCommitsSkipsARow() {
    write("ann", "insert into event values (1)");
    commit("bob", "insert into event values (2)");
    read("poller", "select id from event where id > 0");
    add("ann", new Event.Commit("ann".hashCode(), null));

    assertNames(FaultKind.SKIPPED_ROW);
  }

  @Test
  void anOldValueThatIsCachedLateIsAStaleEntry() {
    read("ann", "select n from price where id=1");
    commit("bob", "update price set n=2 where id=1");
    call("bob", Target.CACHE, "evict 1");
    call("ann", Target.CACHE, "put 1");

    assertNames(FaultKind.STALE_CACHE);
  }

  @Test
  void aWriteAfterAPauseInWhichAnotherTookOverShowsAnExpiredLease() {
    read("ann", "select n from stock where id=1");
    fault("ann", Fault.PAUSE);
    commit("bob", "update stock set n=1 where id=1");
    commit("ann", "update stock set n=1 where id=1");

    assertNames(FaultKind.EXPIRED_LEASE);
  }

  @Test
  void aCallInATransactionThatFailsIsARemoteEffectOrADualWrite() {
    for (Target target : List.of(Target.SERVICE, Target.BROKER)) {
      lines.clear();
      write("ann", "insert into orders values (1)");
      call("ann", target, "order 1");
      fault("ann", Fault.COMMIT_FAILURE);

      assertNames(target == Target.BROKER ? FaultKind.DUAL_WRITE : FaultKind.REMOTE_EFFECT);
    }
  }

  @Test
  void aCallThatIsRepeatedAfterALostResponseIsAnUnsafeRetry() {
    call("ann", Target.SERVICE, "POST /charges");
    fault("ann", Fault.CALL_RESPONSE_LOSS);
    call("ann", Target.SERVICE, "POST /charges");

    assertNames(FaultKind.UNSAFE_RETRY);
  }

  @Test
  void aMessageWithTwoEffectsOrNoneIsNamed() {
    add("listener", new Event.Delivery("paid 1"));
    commit("listener", "update points set n=n+1");
    fault("listener", Fault.DUPLICATE_DELIVERY);
    add("listener", new Event.Delivery("paid 1"));
    commit("listener", "update points set n=n+1");
    assertNames(FaultKind.CONSUMER_NOT_IDEMPOTENT);

    lines.subList(1, lines.size()).clear();
    fault("task-1", Fault.CRASH);
    assertNames(FaultKind.EARLY_ACKNOWLEDGEMENT);
  }

  @Test
  void aFaultAfterACommitIsAPartialFailureOrAnAmbiguousCommit() {
    commit("ann", "update account set n=n-1 where id=1");
    fault("ann", Fault.CRASH);
    assertNames(FaultKind.PARTIAL_FAILURE);

    lines.removeLast();
    fault("ann", Fault.COMMIT_RESPONSE_LOSS);
    assertNames(FaultKind.AMBIGUOUS_COMMIT);
  }

  @Test
  void aWideEntityShowsOnlyTheColumnsThatChange() {
    List<String> columns = List.of("id", "city", "name", "n", "street", "zip");
    List<String> row = List.of("1", "Oslo", "Ann", "100", "Main", "7");
    sql(
        "ann",
        "select id,city,name,n,street,zip from account where id=1",
        new Result.Rows(columns, List.of(row), 1));
    commit("ann", "update account set city='Oslo',name='Ann',n=20,street='Main',zip=7 where id=1");

    assertThat(explanation())
        .contains("select … from account where id=1 → id=1, n=100, …")
        .contains("update account set n=20, … where id=1 → 1 row");
  }

  @Test
  void idlePollsAreLeftOutAndCounted() {
    read("ann", "select n from account where id=1");
    for (int poll = 0; poll < 500; poll++) {
      sql("relay", "select id from outbox", NO_ROWS);
      add("relay", new Event.Commit("relay".hashCode(), null));
    }

    assertThat(explanation()).doesNotContain("outbox").contains("1000 more events");
  }

  @Test
  void aJobOnOtherRowsIsLeftOutOfALongRun() {
    commit("ann", "update lease set until=1 where name='orders'");
    read("ann", "select n from account where id=1");
    for (int poll = 0; poll < 10; poll++) {
      commit("mailer", "update lease set until=1 where name='mail'");
    }
    commit("bob", "update account set n=70 where id=1");
    commit("ann", "update account set n=20 where id=1");

    assertThat(explanation()).doesNotContain("mailer").contains("20 more events");
  }

  @Test
  @Large
  void aFaultIsShownAlthoughAJobRunsLongAfterIt() {
    for (Fault kind : List.of(Fault.CALL_FAILURE, Fault.OUTAGE)) {
      lines.clear();
      fault("ann", kind);
      for (int poll = 0; poll < 400; poll++) {
        commit("mailer", "update lease set until=1 where name='mail'");
      }
      add("test", new Event.Note("throws AssertionError"));

      assertThat(explanation()).contains(kind.description()).doesNotContain("mailer");
    }
    assertNames(FaultKind.EXHAUSTED_RETRIES);
  }

  @Test
  void aRaceLongAfterTheLastRequestIsStillNamed() {
    add("cy", new Event.Response(true, "returns"));
    for (int poll = 0; poll < 400; poll++) {
      commit("mailer", "update lease set until=1 where name='mail'");
    }
    read("ann", "select n from account where not (id=2)");
    commit("bob", "update account set n=70 where id=1");
    commit("ann", "update account set n=20 where id=1");
    add("test", new Event.Note("throws AssertionError"));

    assertNames(FaultKind.LOST_UPDATE);
  }

  @Test
  void theThreadThatFailsIsShownAlthoughItOnlyReads() {
    add("cy", new Event.Response(true, "returns"));
    for (int poll = 0; poll < 20; poll++) {
      commit("mailer", "update lease set until=1 where name='mail'");
    }
    read("auditor", "select n from account");
    add("auditor", new Event.Note("throws AssertionError"));

    assertThat(explanation()).contains("auditor", "throws AssertionError");
  }

  private void assertUnnamed() {
    assertThat(explanation()).endsWith("none of the common ones was recognized\n");
  }

  private void endTransaction(String thread) {
    add(thread, new Event.Commit(thread.hashCode(), null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"delete from token where id=1", "update token set n=0 where id=1 and n>0"})
  void aWriteOfNoRowsAfterAStaleReadIsNamedUnlessTheRequestLooksAgain(String claim) {
    read("ann", "select n from token where id=1");
    commit("bob", claim);
    sql("ann", claim, new Result.Updated(0));
    endTransaction("ann");
    assertNames(FaultKind.EMPTY_WRITE);
    assertThat(explanation()).containsPattern("Its own (DELETE|UPDATE) then found 0 rows");

    add("ann", new Event.Response(false, "throws Conflict"));
    assertNames(FaultKind.REFUSED_UPDATE);

    lines.removeLast();
    sql("ann", "select n from token where id=1", NO_ROWS);
    assertThat(explanation()).doesNotContain(FaultKind.EMPTY_WRITE.title());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insert into seat (n) select 1 where not exists (select 1 from seat where n = 1)",
        "update seat set free = false where (select count(*) from seat where free) > 1",
        "select book(1)",
        "{call shop.book(1)}"
      })
  void aCheckWithinAStatementIsNamedOnlyIfTheTransactionsOverlap(String statement) {
    commit("ann", statement);
    commit("bob", statement);
    assertUnnamed();

    lines.clear();
    write("ann", statement);
    commit("bob", statement);
    endTransaction("ann");
    assertNames(
        statement.contains("book") ? FaultKind.CHECK_IN_ROUTINE : FaultKind.CHECK_IN_STATEMENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select pg_advisory_xact_lock(1)",
        "select nextval('ids')",
        "select count(*) from seat",
        "insert into seat (n) select n from plan"
      })
  void overlappingStatementsThatCheckNothingOfEachOtherAreNoAnomaly(String statement) {
    write("ann", statement);
    commit("bob", statement);
    endTransaction("ann");

    assertUnnamed();
  }

  @Test
  void anInsertWhoseOwnCheckMissedARowIsARaceToInsertIt() {
    String insert = "insert into store (k) select 'a' from store where k='a' having count(*)=0";
    write("ann", insert);
    sql("bob", insert, new Result.Waiting("ann"));
    endTransaction("ann");
    sql("bob", insert, new Result.Failed("23505", "duplicate key value"));

    assertNames(FaultKind.UNHANDLED_DUPLICATE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInsertAfterAnUpdateOfNoRowsIsARace(boolean unique) {
    sql("ann", "update visits set n=n+1 where page=1", new Result.Updated(0));
    commit("bob", "insert into visits (page, n) values (1, 1)");
    Result result = unique ? new Result.Failed("23505", "duplicate") : new Result.Updated(1);
    sql("ann", "insert into visits (page, n) values (1, 1)", result);
    endTransaction("ann");

    assertNames(unique ? FaultKind.UNHANDLED_DUPLICATE : FaultKind.CHECK_THEN_INSERT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          completion_date='2030-01-01 00:00:01'    | true
          status='SENT'                            | true
          status='UNSENT'                          | false
          sent=false                               | false
          sent_attempts=sent_attempts+1            | false
          status='FAILED', finished='2030-01-01'   | false
          """)
  void workThatIsMarkedAsDoneAfterItsFailureIsNamed(String assignments, boolean named) {
    commit("ann", "insert into outbox (id) values (1)");
    fault("relay", Fault.CALL_FAILURE);
    commit("relay", "update outbox set " + assignments + " where id=1");

    assertNames(named ? FaultKind.FALSE_COMPLETION : FaultKind.PARTIAL_FAILURE);
  }

  private void memory(String thread, char access, Memory.Kind kind) {
    Memory.Operation operation =
        switch (access) {
          case 'r' -> Memory.Operation.READ;
          case 'w' -> Memory.Operation.WRITE;
          default -> Memory.Operation.CONDITIONAL_WRITE;
        };
    add(thread, new Memory(1, "Shop.x", kind, operation));
  }

  /** Each case has an access of ann or none, those of bob, and another one of ann. */
  @ParameterizedTest
  @CsvSource({
    "r, w, w, REFERENCE, preempted, true",
    "r, w, r, CONTAINER, preempted, true",
    "w, r, w, PRIMITIVE, preempted, true",
    "-, w, r, CONTAINER, preempted, true",
    "w, w, r, REFERENCE, queries, true",
    "r, w, w, PRIMITIVE, queries, true",
    "w, w, w, PRIMITIVE, preempted, false",
    "r, r, w, PRIMITIVE, preempted, false",
    "r, w, c, CONTAINER, preempted, false",
    "-, w, r, MAP, preempted, false",
    "-, w, r, REFERENCE, queries, false",
    "r, w, w, REFERENCE, queries, false",
    "w, rw, r, PRIMITIVE, queries, false",
    "w, w, r, REFERENCE, waits, false"
  })
  void aRaceInMemoryIsNamedUnlessCorrectCodeCommonlyDoesTheSame(
      char first, String foreign, char last, Memory.Kind kind, String between, boolean named) {
    read("ann", "select n from item");
    if (first != '-') {
      memory("ann", first, kind);
    }
    switch (between) {
      case "preempted" -> add("ann", new Event.Preempted("is preempted"));
      case "waits" -> add("ann", new Event.Wait("waits for a FutureTask", false));
      default -> read("ann", "select n from item");
    }
    foreign.chars().forEach(access -> memory("bob", (char) access, kind));
    memory("ann", last, kind);

    if (named) {
      assertNames(kind.isField() ? FaultKind.SHARED_FIELD : FaultKind.SHARED_CONTAINER);
    } else {
      assertUnnamed();
      assertThat(explanation()).doesNotContain("Shop.x");
    }
  }

  @Test
  void theStatementsOfQuartzAndPreemptionsDoNotBuryTheRaceOfItsJobs() {
    read("ann", "select n from account where id=1");
    for (int round = 0; round < 10; round++) {
      commit("bob", "UPDATE QRTZ_TRIGGERS SET TRIGGER_STATE = 'WAITING'");
      add("bob", new Event.Preempted("is descheduled"));
    }
    commit("bob", "update account set n=70 where id=1");
    commit("ann", "update account set n=20 where id=1");

    assertNames(FaultKind.LOST_UPDATE);
    assertThat(explanation())
        .contains("30 more events are in the full trace")
        .doesNotContain("QRTZ", "descheduled");
  }

  @Test
  void manyThreadsAreShownAsAList() {
    for (int thread = 0; thread < 5; thread++) {
      read("t" + thread, "select n from a");
    }

    assertThat(explanation()).startsWith("  thread │ event").contains("  t4     │ select n from a");
  }

  private void readItem() {
    sql(
        "ann",
        "select n, status from item where id=1",
        new Result.Rows(List.of("n", "status"), List.of(List.of("5", "'new'")), 1));
  }

  @ParameterizedTest
  @CsvSource({
    "4, new, 4, new, LOST_UPDATE",
    "4, new, 5, sold, LOST_UPDATE",
    "5, held, 5, sold, LOST_UPDATE",
    "5, sold, 5, sold, CHECK_THEN_INSERT"
  })
  void theKindDependsOnTheColumnsThatEachRequestChanges(
      int first, String firstStatus, int second, String secondStatus, FaultKind anomaly) {
    readItem();
    commit("bob", "update item set n=%s, status='%s' where id=1".formatted(first, firstStatus));
    commit("ann", "update item set n=%s, status='%s' where id=1".formatted(second, secondStatus));

    assertNames(anomaly);
  }

  @Test
  void writesThatCommitSeparatelyNeedATransactionFirst() {
    readItem();
    commit("bob", "update item set n=4 where id=1");
    commit("ann", "insert into sale (item) values (1)");
    commit("ann", "update item set n=4 where id=1");

    assertThat(explanation()).contains("Read and write in one @Transactional method");
  }

  @ParameterizedTest
  @CsvSource({"ACCOUNT, lost update", "TICKET, check-then-act"})
  void anUpdateThatTheOrmOmitsIsLostIfItsColumnDiffers(String table, String title) {
    String query = "select a.n from account a left join ticket t on a.id=t.owner where a.id=1";
    read("ann", query);
    commit("bob", "update account set n=70 where id=1");
    commit("bob", "insert into ticket (owner) values (1)");
    sql("ann", query, new Result.Rows(List.of("n"), List.of(List.of("70")), 1));
    Trace.Line merge = lines.removeLast();
    lines.add(new Trace.Line(merge.nanos(), "ann", merge.event(), lines.get(1).place()));
    commit("ann", "insert into ticket (owner) values (1)");
    Difference difference =
        new Difference(
            Difference.Part.ROW,
            Difference.Kind.CHANGED,
            table,
            "id=1",
            List.of(new Difference.Column("N", "70", "40")));

    assertThat(
            Explanation.accountOf(lines, List.of(difference))
                .map(Account::cause)
                .map(Account.Cause::title))
        .contains(title);
  }
}
