package dev.synod.cli.evidence;

import dev.synod.cli.terminal.Json;
import dev.synod.core.evidence.Counterexample;
import dev.synod.core.evidence.Evidence;
import dev.synod.core.evidence.Evidence.Finding;
import dev.synod.core.evidence.Evidence.Latency;
import dev.synod.core.evidence.EvidenceSet;
import dev.synod.core.evidence.EvidenceSet.Coverage;
import dev.synod.core.evidence.LibraryLog;
import dev.synod.core.guarantee.Verdict;
import dev.synod.core.guarantee.Witness;
import dev.synod.core.history.Call;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Evidence and verdicts as JSON. */
public final class EvidenceJson {

  private EvidenceJson() {}

  public static ArrayNode of(EvidenceSet all) {
    return Json.array(
        all.subjects(), (one, node) -> evidence(one, all.invariantsOf(one.subject()), node));
  }

  private static void evidence(Evidence evidence, List<Coverage> invariants, ObjectNode node) {
    node.put("subject", evidence.subject());
    node.put("scenario", evidence.scenario());
    node.put("firstSeed", evidence.firstSeed());
    node.put("seeds", evidence.seeds());
    node.put("events", evidence.events());
    node.put("operations", evidence.operations());
    evidence
        .answeredInTime()
        .ifPresentOrElse(
            share -> node.put("answeredInTime", share), () -> node.putNull("answeredInTime"));
    node.set("faults", Json.of(evidence.faults()));
    node.set("faultsPlanned", Json.of(evidence.exercise().planned()));
    node.set("faultsThatNeverStruck", Json.of(evidence.neverStruck()));
    node.set("faultsWithoutEffect", Json.of(evidence.exercise().ineffective()));
    node.set("activity", Json.of(evidence.exercise().activity()));
    node.set("findings", findings(evidence.findings()));
    if (!invariants.isEmpty()) {
      node.set("invariants", Json.array(invariants, EvidenceJson::coverage));
    }
    node.set("latencies", Json.array(evidence.latencies(), EvidenceJson::latency));
    node.set("staleness", Json.array(evidence.staleness(), EvidenceJson::staleness));
    node.set("losses", Json.array(evidence.losses(), EvidenceJson::loss));
    Counterexample counterexample = evidence.counterexample();
    if (counterexample != null) {
      counterexample(counterexample, node.putObject("counterexample"));
    }
  }

  private static void staleness(Evidence.Staleness of, ObjectNode node) {
    node.put("region", of.region());
    node.put("soonMs", of.soonMillis());
    node.putObject("predicted")
        .put("soon", of.predicted().soon())
        .put("p99Ms", of.predicted().p99Millis());
    node.putObject("simulated")
        .put("soon", of.simulated().soon())
        .put("p99Ms", of.simulated().p99Millis());
    node.put("samples", of.samples());
  }

  private static void loss(Evidence.Loss of, ObjectNode node) {
    node.put("place", of.place());
    node.putObject("predicted")
        .put("writes", of.predicted().writes())
        .put("p99Ms", of.predicted().p99Millis());
    node.putObject("simulated")
        .put("writes", of.simulated().writes())
        .put("p99Ms", of.simulated().p99Millis());
    node.put("failures", of.failures());
  }

  public static ArrayNode findings(List<Finding> findings) {
    return Json.array(findings, EvidenceJson::finding);
  }

  private static void finding(Finding finding, ObjectNode node) {
    node.put("guarantee", finding.guarantee().id());
    switch (finding.verdict()) {
      case Verdict.Holds(Verdict.Effort effort) -> node.put("verdict", "holds");
      case Verdict.Unknown(String reason, Verdict.Effort effort) ->
          node.put("verdict", "unknown")
              .put("reason", reason)
              .put("steps", effort.steps())
              .put("bytes", effort.bytes());
      case Verdict.Violated(Witness witness) ->
          witness(witness, node.put("verdict", "violated").putObject("witness"));
    }
  }

  private static void witness(Witness witness, ObjectNode node) {
    node.put("explanation", witness.explanation());
    switch (witness) {
      case Witness.OfState state -> node.put("node", state.node()).put("atNanos", state.atNanos());
      case Witness.OfCycle cycle -> {
        node.put("anomaly", cycle.anomaly());
        node.set("calls", Json.array(cycle.calls(), EvidenceJson::call));
        node.set("cycle", Json.array(cycle.steps(), EvidenceJson::step));
      }
      case Witness.OfCalls calls -> {
        node.put("impossible", calls.impossible().toString());
        if (!calls.stateBefore().isEmpty()) {
          node.put("stateBefore", calls.stateBefore());
        }
        node.set("calls", Json.array(calls.calls(), EvidenceJson::call));
      }
    }
  }

  private static void step(Witness.Step step, ObjectNode node) {
    node.put("dependency", step.dependency().label())
        .put("key", step.key())
        .put("reason", step.reason());
  }

  private static void call(Call call, ObjectNode node) {
    node.put("process", call.process()).put("operation", call.operation().toString());
    switch (call.outcome()) {
      case Outcome.Ok(Value result) -> node.put("outcome", "ok").put("result", result.toString());
      case Outcome.Failed(String reason) -> node.put("outcome", "failed").put("reason", reason);
      case Outcome.Unknown(String reason) -> node.put("outcome", "unknown").put("reason", reason);
    }
    node.put("invoked", call.invoked());
    if (call.completed() != Call.NEVER) {
      node.put("completed", call.completed());
    }
  }

  private static void latency(Latency latency, ObjectNode node) {
    node.put("region", latency.region());
    node.put("operation", latency.operation());
    node.put("samples", latency.samples());
    if (latency.predicted() != null) {
      node.set("predicted", Json.of(latency.predicted()));
    }
    node.set("simulated", Json.of(latency.simulated()));
  }

  private static void counterexample(Counterexample counterexample, ObjectNode node) {
    node.put("seed", counterexample.seed());
    node.put("replay", counterexample.replay());
    node.put("faultsBefore", counterexample.faultsBefore());
    node.set("faults", Json.of(counterexample.faults()));
    witness(counterexample.witness(), node.putObject("witness"));
    if (!counterexample.options().isEmpty()) {
      node.set("options", Json.of(counterexample.options()));
    }
    LibraryLog log = counterexample.log();
    if (log.lines() > 0) {
      ObjectNode logged = node.putObject("log").put("lines", log.lines());
      logged.set("errors", Json.array(log.errors(), EvidenceJson::logLine));
      logged.set("last", Json.array(log.last(), EvidenceJson::logLine));
    }
  }

  private static void logLine(LibraryLog.Line line, ObjectNode node) {
    node.put("atNanos", line.atNanos());
    node.put("node", line.node());
    node.put("level", line.level().name());
    node.put("message", line.message());
  }

  private static void coverage(Coverage coverage, ObjectNode node) {
    node.put("invariant", coverage.invariant());
    node.put("runs", coverage.runs());
    node.put("explanation", coverage.explanation());
  }
}
