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

      [Retries and timeouts](../libraries/retries-and-timeouts.md) do not require a store.

      | Method | Retried (within the retry budget) | Hedged | Fallback |
      | --- | --- | --- | --- |
      | `idempotent` | yes | if enabled | for transient failures |
      | `keyed` | yes, with the same idempotency key | no | no |
      | `once` | no | no | no |

      ## Limits

      Among the [backpressure](../libraries/backpressure.md) mechanisms, only `SharedRateLimit`
      requires a store. It works with every store.

      | Type | Scope | Guarantee | With asynchronous replication |
      | --- | --- | --- | --- |
      | `AdaptiveLimit` | one process | concurrency stays within the current limit | not applicable |
      | `SharedRateLimit` | all processes | the combined rate stays within the configured rate and burst allowance | a failover can reissue recent permits |
      | `Credits` | a producer and its consumer | unprocessed messages fit in the consumer's buffer | not applicable |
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

        This page lists the guarantees that `synod-patterns` provides on each engine. It is
        generated from the source code. The Javadoc of the `dev.synod.patterns.store` package
        defines the terms.

        ## Stores

        Replication and durability depend on how the engine is configured. A store reads the
        engine's settings when it is opened and reports the applicable values in its `Capabilities`.
        The table lists all of the values that each engine can report.

        - *Replication* is `linearizable` if a failover never loses acknowledged writes, and
          `async replica` if it can.
        - *Durability* is the most severe failure that an acknowledged write survives. With
          `memory`, writes can be lost when the process exits.
        - *Revisions* are the version numbers that serve as fencing tokens. They come either from a
          store-wide counter (`store counter`) or from the store's clock (`clock seeded`).
        - The last three columns give the number of round trips needed to claim a key (for example,
          to acquire a lock), to have a claim rejected, and to release a key. Each store's tests
          verify these numbers against the engine's own statistics.

        """);
    row(
        page,
        "Engine",
        "Replication",
        "Durability",
        "Revisions",
        "Optional features",
        "Granted claim",
        "Rejected claim",
        "Release");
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

        Each row assumes the engine's strongest durability setting. *Rejected* means that the lock's
        constructor throws an exception because the store is not safe for that `Purpose`.
        An *epoch* is the number that identifies a leader's term of office.

        """);
    row(
        page,
        "Engine",
        "Configuration",
        "Lock: efficiency",
        "Lock: correctness",
        "Lock: guarded correctness",
        "Election: one leader per epoch",
        "Idempotency: durable outcomes",
        "Idempotency: joins the application's transaction");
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
            ? (keeps ? "yes" : "yes, but leaders of different epochs can overlap")
            : "until a crash",
        keeps ? "yes" : lost(replication),
        engine.ports().contains(Port.TRANSACTIONS) ? "yes" : "no");
  }

  private static String lost(Replication replication) {
    return switch (replication) {
      case ASYNC_REPLICA -> "can be lost in a failover";
      case SINGLE_NODE -> "lost in a crash";
      case LINEARIZABLE -> "yes";
    };
  }

  private static String lock(Purpose purpose, Capabilities store) {
    return accepts(purpose, store) ? "yes" : "rejected";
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
