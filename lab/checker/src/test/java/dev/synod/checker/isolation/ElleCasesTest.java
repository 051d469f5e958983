package dev.synod.checker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.checker.budget.Budget;
import dev.synod.checker.format.TransactionFiles;
import dev.synod.core.guarantee.Isolation;
import dev.synod.core.guarantee.Verdict;
import dev.synod.testing.Large;
import dev.synod.testing.SharedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Elle's own tests: the levels that Elle rules out are violated, those that it finds valid hold.
 */
@Large
class ElleCasesTest {

  /**
   * Cases in which Elle assumes more of registers than their reads show: that values which nobody
   * wrote come from others, or that every client sees the versions of a key in one order.
   */
  private static final Set<String> MORE_ASSUMED =
      Set.of(
          "rw-register-0.edn",
          "rw-register-3.edn",
          "rw-register-11.edn",
          "rw-register-23.edn",
          "rw-register-28.edn");

  @TestFactory
  List<DynamicTest> cases() throws IOException {
    Path folder = SharedData.find("data/histories/elle");
    List<DynamicTest> tests = new ArrayList<>();
    for (String line : Files.readAllLines(folder.resolve("expected.tsv"))) {
      String[] columns = line.split("\t", -1);
      if (columns[0].endsWith(".edn") && !MORE_ASSUMED.contains(columns[0])) {
        tests.add(DynamicTest.dynamicTest(columns[0], () -> check(folder, columns)));
      }
    }
    assertThat(tests).hasSize(37);
    return tests;
  }

  private static void check(Path folder, String[] columns) throws IOException {
    TransactionHistory history = TransactionFiles.read(folder.resolve(columns[0]));
    for (Isolation level : levels(columns[8])) {
      assertThat(new IsolationChecker(level).judge(history, Budget.STANDARD).verdict())
          .as("%s, ruled out: %s", columns[0], level)
          .isInstanceOf(Verdict.Violated.class);
    }
    for (Isolation level : levels(columns[6].equals("true") ? columns[3] : "")) {
      assertThat(new IsolationChecker(level).judge(history, Budget.STANDARD).verdict())
          .as("%s, valid: %s", columns[0], level)
          .isInstanceOf(Verdict.Holds.class);
    }
  }

  private static List<Isolation> levels(String names) {
    List<String> words = List.of(names.split("[\\[\\]#{} :]+"));
    return Arrays.stream(Isolation.values()).filter(level -> words.contains(level.id())).toList();
  }
}
