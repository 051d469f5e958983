package dev.synod.checker.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.isolation.IsolationChecker;
import dev.synod.core.guarantee.Isolation;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.history.Call;
import dev.synod.core.history.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is skipped or assumed when a history is read. */
class HistorySourceTest {

  private static HistorySource source(String text) {
    return new HistorySource(
        "h",
        ReadOptions.STANDARD,
        () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static List<String> calls(HistorySource source) throws IOException {
    return source.read(null).calls().stream().map(Call::toString).toList();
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
            "numbers were written, and texts such as \"328\" were read: taken for numbers");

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
    assertThatThrownBy(() -> source("{:process [1], :type :invoke, :f :read}").read(null))
        .hasMessage("h:1:11: found [1], expected a client: an integer from 0, or a name");
  }

  @Test
  void otherFieldsAreSkippedWithOneRemark() throws IOException {
    HistorySource source =
        source(READ.formatted("null, \"node\":\"n1\",\"latencyMs\":0.5,\"op_id\":7"));
    assertThat(calls(source)).hasSize(1);
    assertThat(source.remarks())
        .containsExactly("skipped what events of a history do not have: node, latencyMs, op_id");
    for (String name : List.of("vlaue", "Value", "valu", "values")) {
      assertThatThrownBy(() -> source(READ.formatted("1").replace("value", name)).read(null))
          .hasMessageContaining("found \"" + name + "\", expected \"value\"");
    }
  }

  private static Verdict serializable(String text, @Nullable Value initial) throws IOException {
    return new IsolationChecker(Isolation.SERIALIZABLE)
        .check(source(text).readTransactions(initial), Budget.STANDARD);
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
}
