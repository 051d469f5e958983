package dev.synod.checker.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.isolation.IsolationChecker;
import dev.synod.checker.isolation.TransactionHistory;
import dev.synod.checker.specification.CasRegister;
import dev.synod.checker.specification.Register;
import dev.synod.core.guarantee.Isolation;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.Call;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is skipped or assumed when a history is read. */
class HistorySourceTest {

  private static HistorySource source(String text) throws IOException {
    return new HistorySource(
        "h",
        ReadOptions.STANDARD,
        new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
        null);
  }

  private static List<String> calls(HistorySource source) throws IOException {
    return source.read(List.of()).history().calls().stream().map(Call::toString).toList();
  }

  private static final String WRITE =
      """
      {"process":0,"type":"invoke","f":"write","value":%s}
      {"process":0,"type":"ok","value":true}
      """;

  private static final String READ =
      """
      {"process":0,"type":"invoke","f":"read"}
      {"process":0,"type":"ok","value":%s}
      """;

  @Test
  void numbersThatAreReadAsTextsAreNumbers() throws IOException {
    HistorySource redis = source(WRITE.formatted("328") + READ.formatted("\"328\""));
    assertThat(calls(redis))
        .containsExactly("process 0 write(328) → true", "process 0 read() → 328");
    assertThat(redis.remarks())
        .containsExactly(
            "numbers were written but strings such as \"328\" were read; treating them as numbers");

    HistorySource other = source(WRITE.formatted("\"7\"") + READ.formatted("[7, 8]"));
    assertThat(calls(other).getLast()).isEqualTo("process 0 read() → [\"7\", \"8\"]");
    assertThat(other.remarks()).hasSize(1);
  }

  @Test
  void typesStayWhereBothAreWritten() throws IOException {
    HistorySource both =
        source(WRITE.formatted("1") + WRITE.formatted("\"1\"") + READ.formatted("\"1\""));
    assertThat(calls(both).getLast()).isEqualTo("process 0 read() → \"1\"");
    assertThat(both.remarks()).isEmpty();
  }

  @Test
  void clientsMayHaveNames() throws IOException {
    HistorySource named =
        source(
            """
            {:process :client-1, :type :invoke, :f :write, :value 1}
            {:process 2, :type :invoke, :f :write, :value 2}
            {:process "alice", :type :invoke, :f :write, :value 3}
            {:process :nemesis, :type :invoke, :f :kill, :value 3}
            {:process 1, :type :invoke, :f :write, :value 4}
            {:process 9000000000, :type :invoke, :f :write, :value 5}
            {:process :client-1, :type :ok, :f :write, :value 1}
            """);
    assertThat(calls(named))
        .containsExactly(
            "process 1 write(1) → true",
            "process 2 write(2) unknown: never completed",
            "process 3 write(3) unknown: never completed",
            "process 4 write(4) unknown: never completed",
            "process 5 write(5) unknown: never completed");
    assertThat(named.remarks())
        .containsExactly(
            "client-1 is process 1, alice is process 3, 9000000000 is process 5, client 1 is"
                + " process 4");

    HistorySource digits = source(READ.formatted("null").replace(":0,", ":\"0\","));
    assertThat(calls(digits)).containsExactly("process 0 read() → nil");
    assertThat(digits.remarks()).isEmpty();
    assertThatThrownBy(
            () -> source("{:process [1], :type :invoke, :f :read}").read(List.of()).history())
        .hasMessage("h:1:11: found [1], expected a process ID (a non-negative integer or a name)");
  }

  @Test
  void otherFieldsAreSkippedWithOneRemark() throws IOException {
    HistorySource source =
        source(READ.formatted("null, \"node\":\"n1\",\"latencyMs\":0.5,\"op_id\":7"));
    assertThat(calls(source)).hasSize(1);
    assertThat(source.remarks())
        .containsExactly("ignored unknown fields in events: node, latencyMs, op_id");
    for (String name : List.of("vlaue", "Value", "valu", "values")) {
      assertThatThrownBy(
              () -> source(READ.formatted("1").replace("value", name)).read(List.of()).history())
          .hasMessageContaining("found \"" + name + "\", expected \"value\"");
    }
  }

  private static Verdict serializable(String text, @Nullable Value initial) throws IOException {
    return new IsolationChecker(Isolation.SERIALIZABLE)
        .judge(source(text).readTransactions(initial), Budget.STANDARD)
        .verdict();
  }

  @Test
  void tablesMayBeFilledBeforeTransactions() throws IOException {
    String filled =
        """
        {:process 0, :type :ok, :f :txn, :value [[:r :x 0] [:w :x 1]]}
        {:process 1, :type :ok, :f :txn, :value [[:r :x 1] [:r :y %s]]}
        """;
    assertThat(serializable(filled.formatted("0"), Value.NIL)).isInstanceOf(Verdict.Violated.class);
    assertThat(serializable(filled.formatted("0"), Value.of(0))).isInstanceOf(Verdict.Holds.class);
    assertThat(serializable(filled.formatted("\"0\""), Value.of(0)))
        .isInstanceOf(Verdict.Holds.class);
    assertThat(serializable(filled.formatted("7"), Value.of(0)))
        .isInstanceOf(Verdict.Violated.class);
    assertThat(serializable(filled.formatted("7"), null)).isInstanceOf(Verdict.Holds.class);
    assertThat(serializable(filled.formatted("7] [:r :y 8"), null))
        .isInstanceOf(Verdict.Violated.class);
  }

  @Test
  void convertedTransactionsKeepTheirOutcomesAndInstants() throws IOException {
    String lists =
        """
        {:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:w :y "a"]]}
        {:process 1, :type :fail, :f :txn, :value [[:append :x 2]]}
        {:process 2, :type :info, :f :txn, :value [[:append :x 3]]}
        {:process 0, :type :ok, :f :txn, :value [[:append :x 4] [:r :x [Q1Q Q4Q]] [:r :y "a"]]}
        {:process 1, :type :ok, :f :txn, :value [[:r :x [Q1Q Q4Q Q3Q]] [:r :z nil]]}
        """;
    TransactionHistory converted = source(lists.replace('Q', '"')).readTransactions(Value.NIL);

    assertThat(calls(converted))
        .isEqualTo(calls(source(lists.replace("Q", "")).readTransactions(Value.NIL)));
    assertThat(
            new IsolationChecker(Isolation.STRICT_SERIALIZABLE)
                .judge(converted, Budget.STANDARD)
                .verdict())
        .isInstanceOf(Verdict.Holds.class);
  }

  private static List<Call> calls(TransactionHistory history) {
    return IntStream.range(0, history.size()).mapToObj(history::call).toList();
  }

  @Test
  void eachTypeIsRefusedAtTheFirstOperationThatItLacks() throws IOException {
    String cas = "{\"process\":0,\"type\":\"invoke\",\"f\":\"cas\",\"value\":[1,2]}\n";
    Register register = new Register(Value.NIL);
    CasRegister casRegister = new CasRegister(Value.NIL);
    HistorySource.Calls calls =
        source(WRITE.formatted("1") + cas).read(List.of(register, casRegister));

    assertThat(calls.of(casRegister).size()).isEqualTo(2);
    assertThatThrownBy(() -> calls.of(register))
        .hasMessageStartingWith("h:3:34: found ")
        .hasMessageContaining("expected a register operation");
  }

  /** More lines of Elle than the first bytes have. */
  private static String longElleFile() {
    String event = "{:process 0, :type :%s, :f :txn, :value [[:append 1 %d]]}\n";
    return IntStream.range(0, 8_000)
        .mapToObj(i -> event.formatted("invoke", i) + event.formatted("ok", i))
        .collect(Collectors.joining());
  }

  @Test
  @Large
  void onlyAFileThatLeavesEllesUsualFormLateIsOpenedAgain() throws IOException {
    String unusual = "{:process 1, :type :ok, :f :txn, :value [[:append :x 1]]}\n";
    assertThat(reopenings(longElleFile(), 8_000)).isZero();
    assertThat(reopenings(unusual + longElleFile(), 8_001)).isZero();
    assertThat(reopenings(longElleFile() + unusual, 8_001)).isOne();
  }

  private static int reopenings(String text, int transactions) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int[] opened = {0};
    HistorySource.Content again =
        () -> {
          opened[0]++;
          return new ByteArrayInputStream(bytes);
        };
    HistorySource source =
        new HistorySource("h", ReadOptions.STANDARD, new ByteArrayInputStream(bytes), again);
    assertThat(source.beginning().size()).isPositive();
    assertThat(source.readTransactions(Value.NIL).size()).isEqualTo(transactions);
    return opened[0];
  }

  @Test
  @Large
  void aPipeMayLeaveEllesUsualFormLate() throws IOException {
    String unusual = "{:process 1, :type :ok, :f :txn, :value [[:append :x 1]]}\n";
    String more = longElleFile().replace(":append 1", ":append 2");
    assertThat(source(longElleFile() + unusual + more).readTransactions(Value.NIL).size())
        .isEqualTo(16_001);
    assertThatThrownBy(() -> source(longElleFile() + longElleFile()).readTransactions(Value.NIL))
        .hasMessageStartingWith("h:16001:")
        .hasMessageContaining("written twice");
  }

  @Test
  void allMembersOfGzipAreReadFromAPipeThatHasNoBytesReady() throws IOException {
    ByteArrayOutputStream member = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(member)) {
      out.write(WRITE.formatted("1").getBytes(StandardCharsets.UTF_8));
    }
    InputStream pipe =
        new SequenceInputStream(
            new ByteArrayInputStream(member.toByteArray()),
            new ByteArrayInputStream(member.toByteArray()));

    assertThat(calls(new HistorySource("h", ReadOptions.STANDARD, pipe, null))).hasSize(2);
  }
}
