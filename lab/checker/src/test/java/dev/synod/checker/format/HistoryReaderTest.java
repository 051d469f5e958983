package dev.synod.checker.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.checker.specification.Bank;
import dev.synod.core.history.Call;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import dev.synod.testing.Large;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryReaderTest {

  static History read(String text, ReadOptions options) throws IOException {
    return new HistoryReader(options)
        .read("h", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), null);
  }

  private static List<Call> calls(String text) throws IOException {
    return read(text, ReadOptions.STANDARD).calls();
  }

  private static final Operation READ = new Operation.Read("");

  @Test
  void jsonLinesSayAllThatACallIs() throws IOException {
    assertThat(
            calls(
                """
                {"process":0,"type":"invoke","f":"write","key":"x","value":1,"time":10}
                {"process":1,"type":"invoke","f":"cas","key":"x","value":[1,null],"time":12}
                {"process":2,"type":"invoke","f":"read","key":"y","time":13}
                {"process":0,"type":"ok","f":"write","key":"x","value":true,"time":20}
                {"process":1,"type":"info","error":"timed out"}

                {"process":2,"type":"fail","error":"refused","time":30}
                {"process":2,"type":"invoke","f":"read","key":"y","time":30}
                """))
        .containsExactly(
            new Call(0, new Operation.Write("x", Value.of(1)), new Outcome.Ok(Value.TRUE), 10, 20),
            new Call(
                1,
                new Operation.CompareAndSet("x", Value.of(1), Value.NIL),
                new Outcome.Unknown("timed out"),
                12,
                Call.NEVER),
            new Call(2, new Operation.Read("y"), new Outcome.Failed("refused"), 13, 30),
            new Call(
                2,
                new Operation.Read("y"),
                new Outcome.Unknown("never completed"),
                30,
                Call.NEVER));
  }

  @Test
  void withoutTimesTheOrderOfTheLinesCounts() throws IOException {
    List<Call> calls =
        calls(
            """
            {"process":0,"type":"invoke","f":"read"}
            {"process":0,"type":"ok","value":null}
            {"process":1,"type":"invoke","f":"read"}
            {"process":1,"type":"ok","value":["a",[true,-9223372036854775808]]}
            """);
    assertThat(calls.get(0).precedes(calls.get(1))).isTrue();
    assertThat(calls.get(1).outcome())
        .isEqualTo(
            new Outcome.Ok(
                new Value.Sequence(
                    List.of(
                        Value.of("a"),
                        new Value.Sequence(List.of(Value.TRUE, Value.of(Long.MIN_VALUE)))))));
  }

  @Test
  void ednIsReadAsAVectorAListOrOneMapAfterAnother() throws IOException {
    String ops =
        """
        {:process 0, :type :invoke, :f :write, :value 3, :time 1.5} ; a comment
        #_{:process nonsense} #jepsen.history.Op{:process 0 :type :ok :f :write :value 3}
        {:type :info, :process :nemesis, :f :start, :value #{:n1 "n2"}}
        {:process 1, :type :invoke, :f :cas, :value [3 4]}
        {:process 1, :type :info, :f :cas, :value nil, :error [:timed-out "n1"]}
        """;
    List<Call> expected =
        List.of(
            new Call(0, new Operation.Write("", Value.of(3)), new Outcome.Ok(Value.TRUE), 1, 2),
            new Call(
                1,
                new Operation.CompareAndSet("", Value.of(3), Value.of(4)),
                new Outcome.Unknown("[:timed-out, \"n1\"]"),
                3,
                Call.NEVER));
    for (String text : List.of(ops, "[" + ops + "]", "(\n" + ops + ")\n")) {
      History history = read(text, ReadOptions.STANDARD);
      assertThat(history.calls()).isEqualTo(expected);
    }
  }

  @Test
  void aConsoleLogIsReadBetweenOtherLines() throws IOException {
    History history =
        read(
            """
            WARN  something.else - 3 :invoke :read nil
            INFO  jepsen.util - 0\t:invoke\t:read\tnil
            INFO  jepsen.util - :nemesis\t:info\t:start\tnil
            INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]
            INFO  jepsen.util - 0\t:fail\t:read\t:timed-out
            INFO  jepsen.util - 1\t:fail\t:cas\t[1 2]
            """,
            ReadOptions.STANDARD);
    assertThat(history.calls())
        .extracting(Call::outcome)
        .containsExactly(new Outcome.Failed("timed-out"), new Outcome.Failed(""));
  }

  @Test
  void aReadOfNilIsAValueOrTellsNothing() throws IOException {
    String text =
        "{:process 0, :type :invoke, :f :read, :value nil}{:process 0, :type :ok, :f :read, :value"
            + " nil}";
    assertThat(calls(text).get(0).outcome()).isEqualTo(new Outcome.Ok(Value.NIL));
    assertThat(
            read(text, ReadOptions.STANDARD.with(ReadOptions.NilRead.UNKNOWN))
                .calls()
                .get(0)
                .outcome())
        .isEqualTo(new Outcome.Failed("the result was not recorded"));
  }

  @Test
  void aFailedCasDidNotHappenOrFoundAnotherValue() throws IOException {
    String text =
        "{:process 0, :type :invoke, :f :cas, :value [1 2]}{:process 0, :type :fail, :f :cas}";
    assertThat(calls(text).get(0).outcome()).isEqualTo(new Outcome.Failed(""));
    assertThat(
            read(text, ReadOptions.STANDARD.with(ReadOptions.FailedCas.FOUND_ANOTHER_VALUE))
                .calls()
                .get(0)
                .outcome())
        .isEqualTo(new Outcome.Ok(Value.FALSE));
  }

  @Test
  void independentKeysAreDetectedInTuples() throws IOException {
    List<Call> calls =
        calls(
            """
            {:process 0, :type :invoke, :f :read, :value [:a nil]}
            {:process 0, :type :ok, :f :read, :value [:a 7]}
            {:process 0, :type :invoke, :f :cas, :value [5 [1 2]]}
            {:process 0, :type :ok, :f :cas, :value [5 [1 2]]}
            {:process 0, :type :invoke, :f :write, :value ["b" [1 2]]}
            """);
    assertThat(calls)
        .extracting(Call::operation)
        .containsExactly(
            new Operation.Read(":a"),
            new Operation.CompareAndSet("5", Value.of(1), Value.of(2)),
            new Operation.Write("b", new Value.Sequence(List.of(Value.of(1), Value.of(2)))));
    assertThat(calls.get(0).outcome()).isEqualTo(new Outcome.Ok(Value.of(7)));
  }

  @Test
  void aPairIsAPairWhereReadsDoNotAskForAKey() throws IOException {
    assertThat(
            calls(
                """
                {:process 0, :type :invoke, :f :write, :value [1 2]}
                {:process 0, :type :ok, :f :write, :value [1 2]}
                {:process 0, :type :invoke, :f :read, :value nil}
                """))
        .extracting(Call::operation)
        .containsExactly(
            new Operation.Write("", new Value.Sequence(List.of(Value.of(1), Value.of(2)))), READ);
  }

  @Test
  void opsWithoutProcessesAreOfOneClient() throws IOException {
    List<Call> calls =
        calls(
            """
            {:type :invoke, :f :read, :value nil}
            {:type :ok, :f :read, :value 1}
            {:type :ok, :f :txn, :value [[:r :x 2]]}
            """);
    assertThat(calls).extracting(Call::process).containsExactly(0, 0);
    assertThat(calls.get(1).outcome())
        .isEqualTo(new Outcome.Ok(new Value.Sequence(List.of(Value.of(2)))));
  }

  private static final String BANK_IN_JSON =
      """
      [{"process":0,"type":"invoke","f":"transfer","value":{"from":3,"to":0,"amount":2},"index":0},
       {"process":0,"type":"ok","f":"transfer","value":{"from":3,"to":0,"amount":2},"index":1},
       {"process":0,"type":"invoke","f":"read","value":null,"index":2},
       {"process":0,"type":"ok","f":"read","value":{"3":8,"0":12},"index":3}]
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        {:process 0, :type :invoke, :f :transfer, :value {:from 3, :to 0, :amount 2}}
        {:process 0, :type :ok, :f :transfer, :value {:from 3, :to 0, :amount 2}}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value {3 8, 0 12}}
        """,
        """
        0\t:invoke\t:transfer\t{:from 3, :to 0, :amount 2}
        0\t:ok\t:transfer\t{:from 3, :to 0, :amount 2}
        0\t:invoke\t:read\tnil
        0\t:ok\t:read\t{3 8, 0 12}
        """,
        BANK_IN_JSON
      })
  void transfersAndBalancesAreMaps(String text) throws IOException {
    List<Call> calls = calls(text);
    assertThat(Bank.Transfer.of(calls.get(0).operation()))
        .isEqualTo(new Bank.Transfer(Value.of(3), Value.of(0), 2));
    assertThat(calls.get(0).outcome()).isEqualTo(new Outcome.Ok(Value.TRUE));
    assertThat(calls.get(1)).hasToString("process 0 read() → [[0, 12], [3, 8]]");
  }

  @Test
  void jsonWhoseWritesRepeatTheirArgumentsIsOfJepsen() throws IOException {
    String json =
        """
        [{"process":1,"type":"invoke","f":"write","value":3},
         {"process":1,"type":"ok","f":"write","value":3}]
        """;
    assertThat(calls(json).getFirst().outcome()).isEqualTo(new Outcome.Ok(Value.TRUE));
  }

  @Test
  void anEmptyFileIsAnEmptyHistory() throws IOException {
    assertThat(calls("")).isEmpty();
    assertThat(calls(" \n\n")).isEmpty();
    assertThat(calls("[]")).isEmpty();
  }

  @Test
  void aByteOrderMarkAndCarriageReturnsAreTolerated() throws IOException {
    assertThat(calls("\uFEFF{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\r\n")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          hello                                                     | h:1:1: unrecognized history format (text that begins with "hello"); expected JSON Lines or a history from Jepsen, Knossos, Elle, Porcupine, AWDIT, Plume or dbcop
          ~# YAML~                                                  | h:1:1: unrecognized history format (text that begins with "# YAML"); expected JSON Lines or a history from Jepsen, Knossos, Elle, Porcupine, AWDIT, Plume or dbcop
          {"process":0}                                             | h:1:1: found an event without "type", expected a "type" field
          {"process":-1,"type":"invoke","f":"read"}                 | h:1:12: found -1, expected a process ID (a non-negative integer or a name)
          {"process":0,"type":"begin","f":"read"}                   | h:1:21: found "begin", expected a type (invoke, ok, fail or info)
          {"process":0,"type":"invoke"}                             | h:1:1: found an invocation without "f", expected a function name in "f" (up to 64 lowercase letters, digits and hyphens)
          {"process":0,"type":"invoke","f":"txn","value":1}         | h:1:48: found 1, expected a transaction: an array of ["read", key], ["write", key, value], ["append", key, value], ["cas", key, expected, update] or [function, key, argument]
          {"process":0,"type":"invoke","f":"txn","value":[["cas","x"]]} | h:1:49: found ["cas", "x"], expected ["read", key], ["write", key, value], ["append", key, value], ["cas", key, expected, update] or [function, key, argument]
          {"process":0,"type":"invoke","f":"Pop"}                   | h:1:34: found "Pop", expected a function name in "f" (up to 64 lowercase letters, digits and hyphens)
          {"process":0,"type":"invoke","f":"write"}                 | h:1:1: found an event without "value", expected a "value" field
          {"process":0,"type":"invoke","f":"write","value":1.5}     | h:1:50: found 1.5, expected nil, true, false, a 64-bit integer, a string or a sequence of these
          {"process":0,"type":"invoke","f":"write","value":{}}      | h:1:50: found a map, expected nil, true, false, a 64-bit integer, a string or a sequence of these
          {"process":0,"type":"invoke","f":"cas","value":[1]}       | h:1:48: found [1], expected a pair (expected value, new value)
          {"process":0,"type":"invoke","f":"read","value":3}        | h:1:49: found 3, expected no value in the invocation of a read
          {"process":0,"type":"invoke","f":"read","f":"read"}       | h:1:41: found a duplicate field "f", expected unique field names
          {"process":0,"type":"invoke","f":"read","time":"now"}     | h:1:48: found "now", expected a time (a 64-bit integer)
          {"process":0,"type":"invoke","f":"read"                   | h:1:40: found the end of the file, expected ',' or '}'
          {"process":0,"type":"ok","value":1}                       | h:1:1: found a completion by process 0, expected a preceding invocation by that process
          {:process 0, :type :invoke, :f 3, :value []}              | h:1:32: found 3, expected a function keyword such as :read or :enqueue
          {:process 0, :type :invoke, :f :txn, :value [[:cas 1 2]]} | h:1:46: found [:cas, 1, 2], expected [:r key value], [:w key value] or [:append key value]
          {:process 0, :type :invoke, :f :txn, :value 3}            | h:1:45: found 3, expected a transaction: a vector of [:r key value], [:w key value] or [:append key value]
          {:process 0, :type :ok, :f :read, :value 3}               | h:1:1: found a completion by process 0, expected a preceding invocation by that process
          r 1 2 3                                                   | h:1:1: found "r 1 2 3", expected "r KEY VALUE", "w KEY VALUE", "---" or "==="
          w 1 99999999999999999999                                  | h:1:5: found 99999999999999999999, expected a 64-bit integer
          r(1,2,3)                                                  | h:1:1: found "r(1,2,3)", expected "r(KEY,VALUE,SESSION,TRANSACTION)" or "w(...)"
          r(1,2,3000000000,4)                                       | h:1:7: found 3000000000, expected a session ID of at most 2147483647
          {:process 0, :type :invoke, :f :write, :value 1/2}        | h:1:47: found 1/2, expected nil, true, false, a 64-bit integer, a string or a sequence of these
          {:process 0, :type :done, :f :write, :value 1}            | h:1:20: found :done, expected a type (:invoke, :ok, :fail or :info)
          {:process 0, :f :write, :value 1}                         | h:1:1: found an op map without :type, expected :type
          {:process 0, :type :invoke, :f :transfer, :value {:from 1}} | h:1:50: found a map, expected a transfer: {:from account, :to account, :amount integer}
          {:type :invoke, :f :read} {:type :invoke, :f :read}       | h:1:27: found two pending invocations in a history without :process, expected :process in each op map to match completions to invocations
          {:type :invoke, :f :read} {:process 0, :type :ok}         | h:1:27: found an op map with :process, expected :process in all op maps or in none
          {:process 0, :type}                                       | h:1:1: found a map of 3 elements, expected key-value pairs
          [{:process 0, :type :invoke, :f :read}                    | h:1:39: found the end of the file, expected the end of the vector of op maps
          [3]                                                       | h:1:2: found 3, expected an op map
          [] []                                                     | h:1:4: found [], expected the end of the file after the vector of op maps
          INFO jepsen.util - 0 :invoke                              | h:1:29: found the end of the line, expected a function
          """)
  @Large
  void badContentHasOneClearError(String text, String message) {
    assertThatThrownBy(() -> calls(text))
        .isInstanceOf(HistoryFormatException.class)
        .hasMessage(message);
  }

  private static final String INVOKE = "{\"process\":7,\"type\":\"invoke\",\"f\":\"read\"}\n";

  @Test
  void aProcessHasOneCallOpenAtATime() {
    assertThatThrownBy(() -> calls(INVOKE + INVOKE))
        .hasMessage(
            "h:2:1: found an invocation by process 7, expected the completion of its operation from"
                + " line 1");
  }

  @Test
  void aProcessEndsWithAnUnknownOutcome() {
    assertThatThrownBy(() -> calls(INVOKE + "{\"process\":7,\"type\":\"info\"}\n" + INVOKE))
        .hasMessage(
            "h:3:1: found an invocation by process 7, expected a new process ID, because this"
                + " process has an operation with an unknown outcome (line 2)");
  }

  @Test
  void timesAreOnAllEventsOrOnNone() {
    assertThatThrownBy(
            () -> calls(INVOKE + "{\"process\":7,\"type\":\"ok\",\"value\":1,\"time\":4}"))
        .hasMessage("h:2:1: found an event with a time, expected a time in all events or in none");
  }

  @Test
  void theEventsOfAProcessAreInOrderOfTime() {
    assertThatThrownBy(() ->
            calls(
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"time\":5}\n"
                    + "{\"process\":0,\"type\":\"ok\",\"value\":1,\"time\":4}\n"))
        .hasMessage(
            "h:2:1: found time 4 after time 5 in the same process, expected each process's events"
                + " in chronological order");
  }

  @Test
  void bytesThatAreNotUtf8AreRefusedWhereTheyAre() {
    byte[] bytes = ("\n{\"process\":0,\"type\":\"\uFFFF\"}").getBytes(StandardCharsets.ISO_8859_1);
    bytes[23] = (byte) 0xC0;
    assertThatThrownBy(() ->
            new HistoryReader(ReadOptions.STANDARD)
                .read("h", new ByteArrayInputStream(bytes), null))
        .hasMessage("h:2:23: found bytes that are not UTF-8, expected UTF-8 text");
  }

  @Test
  @Large
  void deepNestingIsRefusedAndNotFollowed() {
    String deep = "[".repeat(1_000_000);
    assertThatThrownBy(() -> calls("{\"process\":0,\"type\":" + deep))
        .hasMessageContaining("nested deeper than 64");
    assertThatThrownBy(() -> calls("{:process " + deep))
        .hasMessageContaining("nested deeper than 64");
    assertThatThrownBy(() -> calls("{:process " + "#_".repeat(1_000_000)))
        .hasMessageContaining("nested deeper than 64");
    assertThatThrownBy(() -> calls("{:process " + "#a ".repeat(1_000_000)))
        .hasMessageContaining("nested deeper than 64");
  }

  @Test
  @Large
  void aLineBeyondTheLimitIsRefusedBeforeItIsWholeInMemory() {
    String long1 = "0 :invoke :write " + "1".repeat(Limits.LINE_CHARACTERS);
    assertThatThrownBy(() -> calls(long1)).hasMessageContaining("a line of more than 33554432");
  }

  @Test
  void keysThatPrintAlikeAreNotMixedUp() {
    assertThatThrownBy(() ->
            calls(
                """
                {:process 0, :type :invoke, :f :read, :key 1}
                {:process 1, :type :invoke, :f :read, :key "1"}
                """))
        .hasMessage("h:2:44: found \"1\", expected a key whose string form differs from that of 1");
  }

  @Test
  void historiesSurviveWritingAndReading() throws IOException {
    History history =
        new History(
            List.of(
                new Call(1, READ, new Outcome.Ok(Value.of("a\"\\\n\u0001\uD800é😀")), 5, 5),
                new Call(1, READ, new Outcome.Failed(""), 5, 9),
                new Call(2, READ, new Outcome.Ok(Value.NIL), -4, 5),
                new Call(3, READ, new Outcome.Unknown("gone"), 6, Call.NEVER)));
    StringBuilder out = new StringBuilder();
    new HistoryWriter(out).write(history);
    assertThat(read(out.toString(), ReadOptions.STANDARD)).isEqualTo(history);
  }
}
