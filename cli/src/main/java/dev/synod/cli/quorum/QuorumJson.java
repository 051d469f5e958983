package dev.synod.cli.quorum;

import dev.synod.cli.terminal.Json;
import dev.synod.pages.QuorumSummary;
import tools.jackson.databind.node.ObjectNode;

/** The summary of a quorum system as JSON. */
final class QuorumJson {

  private QuorumJson() {}

  static ObjectNode of(QuorumSummary summary) {
    ObjectNode node = Json.object();
    node.put("reads", summary.reads().expression());
    node.put("writes", summary.writes().expression());
    node.put("readQuorums", summary.reads().quorums());
    node.put("writeQuorums", summary.writes().quorums());
    node.put("readResilience", summary.reads().resilience());
    node.put("writeResilience", summary.writes().resilience());
    node.put("optimised", summary.goal());
    node.put("bound", summary.bound());
    QuorumSummary.Measures measures = summary.measures();
    node.put("load", measures.load());
    node.put("capacity", measures.capacity());
    node.put("network", measures.network());
    node.put("latencyMs", measures.latencyMillis());
    node.set("readStrategy", Json.of(summary.reads().strategy()));
    node.set("writeStrategy", Json.of(summary.writes().strategy()));
    node.set("nodes", Json.of(summary.nodes()));
    node.set("failures", Json.of(summary.failures()));
    node.set("search", Json.of(summary.search()));
    return node;
  }
}
