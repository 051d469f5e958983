package dev.synod.patterns.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.reference.Engine.Port;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.Capabilities.Revisions;
import dev.synod.patterns.store.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The reference page of the patterns is made of the code. To make it again after a change: {@code
 * mvn -pl library/patterns test -Dtest=ReferencePageTest -Dsynod.write=true}.
 */
class ReferencePageTest {

  private static final Path PAGE = Path.of("../../docs/reference/patterns.md");

  private static final String WITHOUT_STORE =
      """

      ## Calls

      [Calls to other services](../guides/retries-and-timeouts.md) need no store.

      | call | retried, within the budget | hedged | fallback |
      | --- | --- | --- | --- |
      | `idempotent` | yes | if enabled | for temporary failures |
      | `keyed` | yes, with the same idempotency key | no | no |
      | `once` | no | no | no |

      ## Limits

      Of the [limits](../guides/backpressure.md), only the shared rate needs a store. Any store will
      do.

      | limit | scope | guarantee | with asynchronous replication |
      | --- | --- | --- | --- |
      | `AdaptiveLimit` | one process | no more simultaneous calls than do useful work | |
      | `SharedRateLimit` | all processes | a rate with a stated burst | the last batches may be granted again |
      | `Credits` | a producer and its consumer | no more messages than the consumer has room for | |
      """;

  @Test
  void thePageIsMadeOfTheCode() throws IOException {
    String text = page();
    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(PAGE, text);
    }
    assertThat(Files.readString(PAGE)).as(PAGE + " is stale; see the comment here").isEqualTo(text);
  }

  private static String page() {
    StringBuilder page = new StringBuilder();
    page.append(
        """
        # Patterns and engines

        The guarantees of `synod-patterns` on each engine. This page is generated from the code.
        The documentation of package `dev.synod.patterns.store` defines the terms.

        ## Stores

        When a store is opened, it reads the engine's settings and reports in its `Capabilities`
        which of the listed values apply. The last three columns are round trips, counted by the
        engines' own counters in the tests of each store.

        """);
    row(
        page,
        "engine",
        "replication",
        "durability",
        "revisions",
        "optional operations",
        "claim",
        "refusal",
        "release");
    row(page, "---", "---", "---", "---", "---", "---", "---", "---");
    for (Engine engine : Engine.ALL) {
      row(
          page,
          engine.title(),
          words(engine.replications()),
          words(engine.durabilities()),
          word(engine.revisions()),
          engine.ports().stream().map(Port::title).collect(Collectors.joining(", ")),
          engine.roundTrips().claim(),
          engine.roundTrips().refusal(),
          engine.roundTrips().release());
    }
    page.append(
        """

        ## Patterns

        Each row is a store with the greatest durability of its engine. *Refused* means that the
        constructor of the lock throws, because the store does not meet the needs of its purpose.

        """);
    row(
        page,
        "engine",
        "store",
        "lock: efficiency",
        "lock: correctness",
        "lock: guarded correctness",
        "election: an epoch has one leader",
        "idempotency: outcomes are kept",
        "idempotency: in the transaction of the effect");
    row(page, "---", "---", "---", "---", "---", "---", "---", "---");
    for (Engine engine : Engine.ALL) {
      for (Replication replication : engine.replications()) {
        promises(page, engine, replication);
      }
    }
    page.append(WITHOUT_STORE);
    return page.toString();
  }

  private static void promises(StringBuilder page, Engine engine, Replication replication) {
    Durability durability = engine.durabilities().getLast();
    Capabilities store =
        new Capabilities(replication, engine.revisions(), durability, Limits.EVERYWHERE);
    boolean keeps = accepts(Purpose.CORRECTNESS, store);
    boolean tokensRise = accepts(Purpose.GUARDED_CORRECTNESS, store);
    row(
        page,
        engine.title(),
        word(replication) + ", " + word(durability),
        lock(Purpose.EFFICIENCY, store),
        lock(Purpose.CORRECTNESS, store),
        lock(Purpose.GUARDED_CORRECTNESS, store),
        tokensRise
            ? (keeps ? "yes" : "yes, but there may be two leaders with different epochs")
            : "until a crash",
        keeps ? "yes" : lost(replication),
        engine.ports().contains(Port.TRANSACTIONS) ? "yes" : "no");
  }

  private static String lost(Replication replication) {
    return switch (replication) {
      case ASYNC_REPLICA -> "lost in a failover";
      case SINGLE_NODE -> "lost in a crash";
      case LINEARIZABLE -> "yes";
    };
  }

  private static String lock(Purpose purpose, Capabilities store) {
    return accepts(purpose, store) ? "yes" : "refused";
  }

  private static boolean accepts(Purpose purpose, Capabilities store) {
    return purpose.accepts(store);
  }

  private static String words(List<? extends Enum<?>> values) {
    return values.stream().map(ReferencePageTest::word).collect(Collectors.joining(", "));
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private static void row(StringBuilder page, String... cells) {
    page.append("| ").append(String.join(" | ", cells)).append(" |\n");
  }

  @Test
  void aCounterThatACrashMayResetIsNoFence() {
    Capabilities store =
        new Capabilities(
            Replication.SINGLE_NODE, Revisions.STORE_COUNTER, Durability.MEMORY, Limits.EVERYWHERE);

    assertThat(accepts(Purpose.GUARDED_CORRECTNESS, store)).isFalse();
  }
}
