package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.design.rehearsal.RehearsalResult.Verdict;
import dev.synod.testing.RequiresTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** One short rehearsal; {@link AllRehearsalsTest} has those of all engines. */
@RequiresTool({"mmdebstrap", "ip"})
@EnabledIfSystemProperty(named = "user.name", matches = "root")
@Order(1) // it mostly waits, while other tests work
class RehearseTest {

  private static final String CLASS =
      """
        - id: %s
          ops:
            - {id: look, kind: read, rate: 50}
            - {id: join, kind: insert, rate: 5}
            - {id: save, kind: write, rate: 5}
            - {id: leave, kind: delete, rate: 1}
          invariants:
            - {id: %<s-mail, expr: unique(%<s.mail), type: unique, ops: [join, save]}
          durability: {rpoSeconds: {zone: 10}, rtoSeconds: {zone: 60}}
      """;

  @Test
  void theLossOfAPrimaryIsSurvivedAndFaultyStatementsAreFound(@TempDir Path folder)
      throws Exception {
    String data =
        List.of("customers", "members", "guests").stream()
            .map(CLASS::formatted)
            .collect(Collectors.joining());
    RehearsedDesign design = RehearsedDesign.of(folder, "Redis", data);
    // save takes an address that another member has; leave keeps the address of a guest.
    design.edit(
        "build/redis-sentinel/operations.md",
        page ->
            without(
                "redis.call('HDEL'",
                "## guests",
                "### leave",
                without("redis.call('HGET', KEYS[2]", "## members", "### save", page)));

    RehearsalResult result = design.rehearse("redis-sentinel-1");

    assertThat(result.instructions()).allMatch(each -> each.verdict() == Verdict.HOLDS);
    assertThat(result.failures()).hasSize(2);
    assertThat(RehearsedDesign.violated(result)).containsExactly("members-mail", "guests-mail");
    assertThat(Files.readString(design.folder().resolve("report.html")))
        .contains("machine redis-sentinel-1 killed");
  }

  /** A page without the first line that has a text, below two headings. */
  private static String without(String line, String heading, String operation, String page) {
    int at = page.indexOf(line, page.indexOf(operation, page.indexOf(heading)));
    int from = page.lastIndexOf('\n', at) + 1;
    return page.substring(0, from) + page.substring(page.indexOf('\n', at) + 1);
  }
}
