package com.example.shop;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.synod.junit.spring.Simulated;
import dev.synod.testing.Integration;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Verifies that the scenarios find every fault, and accuse none of the repairs. */
@Large
class ShopTest {

  /** The test finds the fault, but the trace matches no known pattern. */
  private static final String UNNAMED = "none of the common ones was recognized";

  private static final int REPAIRS = 29;

  private static final Map<String, String> ANOMALIES =
      Map.ofEntries(
          entry("lostUpdate", "lost update"),
          entry("checkThenAct", "check-then-act"),
          entry("writeSkew", "write skew"),
          entry("lockEndsBeforeCommit", "lock released before the commit"),
          entry("synchronizedOnTwoInstances", "check-then-act"),
          entry("remoteEffectInTransaction", "remote effect in a transaction"),
          entry("failureBetweenSteps", "failure between two steps"),
          entry("unsafeRetry", "retry that is not idempotent"),
          // After a crash, the trace does not show that the next step would have been a send.
          entry("dualWrite", "dual write|failure between two steps"),
          entry("consumerRepeatsEffect", "consumer repeats an effect"),
          entry("cacheEvictedEarly", "stale cache entry"),
          entry("jobOnEachReplica", "duplicate work"),
          entry("allColumnsWritten", "lost update"),
          entry("payAgainstCancel", "lost update"),
          entry("ignoredTryLock", "check-then-act"),
          entry("selfInvocation", "failure between two steps"),
          entry("checkedExceptionCommits", UNNAMED),
          entry("earlyAcknowledgment", "message acknowledged before its effect"),
          entry("pollingSkipsRows", "polling skips a row"),
          entry("localCache", "stale cache entry"),
          entry("stateOnOneInstance", UNNAMED),
          entry("deadlock", "database deadlock"),
          entry("readSkew", "read skew"),
          entry("staleForm", UNNAMED),
          entry("deleteAfterCheck", "write skew"),
          entry("callerRetries", "ambiguous commit"),
          entry("catchHidesFailure", "message acknowledged before its effect"),
          entry("oneRowBlocksJob", UNNAMED),
          entry("sendAfterCommit", "dual write|failure between two steps"),
          entry("sendBeforeCommit", "dual write"),
          entry("synchronizedTransaction", "check-then-act"),
          entry("chargeLast", "remote effect in a transaction"),
          entry("markFailed", "failure between two steps"),
          entry("retryAndCompensate", "failure between two steps"),
          entry("claimWithoutOutbox", "failure between two steps"),
          entry("evictAfterCommit", "stale cache entry"),
          entry("putAfterCommit", "stale cache entry"));

  /** The scenarios of the first tier: a fault with the database, with HTTP and with Kafka. */
  private static final Set<String> SAMPLE =
      Set.of("lostUpdate", "unsafeRetry", "consumerRepeatsEffect");

  @Simulated(seeds = 2)
  static class Briefly extends RepairedShop {}

  @TestFactory
  Stream<DynamicTest> aFaultOfEachSystemIsFoundAndNamed() throws IOException {
    Map<String, String> results = run(FaultyShop.class, SAMPLE::contains);
    assertThat(results.keySet()).isEqualTo(SAMPLE);
    String readme = Files.readString(Path.of("README.md"));
    String shown = readme.replaceFirst("(?s).*?```text\n(.*?)```.*", "$1");
    assertThat(results.get("unsafeRetry")).contains(shown);
    return anomalyTests(results);
  }

  @Integration
  @TestFactory
  Stream<DynamicTest> everyOtherFaultIsFoundAndNamed() {
    Predicate<String> others = scenario -> !SAMPLE.contains(scenario);
    Map<String, String> results = run(FaultyShop.class, others);
    assertThat(results).containsOnlyKeys(ANOMALIES.keySet().stream().filter(others).toList());
    return anomalyTests(results);
  }

  private static Stream<DynamicTest> anomalyTests(Map<String, String> results) {
    return results.keySet().stream()
        .map(scenario ->
            dynamicTest(
                scenario,
                () ->
                    assertThat(results.get(scenario))
                        .as(scenario)
                        .containsPattern("anomaly( \\(✗\\))?: (" + ANOMALIES.get(scenario) + ")")));
  }

  @Integration
  @Test
  void theRepairedShopPasses() {
    assertThat(run(Briefly.class).values()).hasSize(REPAIRS).containsOnly("passed");
  }

  @Test
  @Tag("soak")
  void theRepairedShopPassesAThousandSeeds() {
    assertThat(run(RepairedShop.class).values()).hasSize(REPAIRS).containsOnly("passed");
  }

  private static Map<String, String> run(Class<?> scenarios) {
    return run(scenarios, scenario -> true);
  }

  /** Returns the message of each selected test, by the name of its method. */
  private static Map<String, String> run(Class<?> scenarios, Predicate<String> selected) {
    PostDiscoveryFilter filter =
        test -> FilterResult.includedIf(selected.test(methodName(test.getDisplayName())));
    Map<String, String> results = new TreeMap<>();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(scenarios))
                .filters(filter)
                .build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                  results.put(
                      methodName(test.getDisplayName()),
                      result.getThrowable().map(Throwable::toString).orElse("passed"));
                }
              }
            });
    return results;
  }

  private static String methodName(String displayName) {
    return displayName.replaceFirst("\\(.*", "");
  }
}
