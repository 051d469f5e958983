package dev.synod.simulator;

import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Waits for enough equal answers to a client's request, as clients of Byzantine fault-tolerant
 * protocols do.
 */
final class MatchingAnswers {

  /** The number of requests that are remembered. */
  private static final int MOST = 4_096;

  private final int equalAnswers;
  private final int client;
  private final OpenRequests requests;

  /** By the client's name for the request, the oldest first. */
  private final LinkedHashMap<Long, Answers> answersByName = new LinkedHashMap<>();

  MatchingAnswers(int equalAnswers, int client, OpenRequests requests) {
    this.equalAnswers = equalAnswers;
    this.client = client;
    this.requests = requests;
  }

  /** The answers to one request, by node. */
  private static final class Answers {
    private final long ticket;
    private final Map<Response, List<NodeId>> byResponse = new LinkedHashMap<>();
    private boolean decided;

    private Answers(long ticket) {
      this.ticket = ticket;
    }
  }

  /** Starts to collect the answers to a request. Returns its ticket. */
  long open(long name) {
    if (answersByName.size() == MOST) {
      requests.close(answersByName.pollFirstEntry().getValue().ticket);
    }
    long ticket = requests.openEverywhere(client, name);
    answersByName.put(name, new Answers(ticket));
    return ticket;
  }

  /** Whether this answer completes the required number of equal ones. */
  boolean completedBy(Answer answer) {
    Answers answers = answersByName.get(answer.name());
    if (answers == null || answers.decided) {
      return false;
    }
    List<NodeId> equal =
        answers.byResponse.computeIfAbsent(answer.response(), any -> new ArrayList<>());
    if (!equal.contains(answer.from())) {
      equal.add(answer.from());
    }
    answers.decided = equal.size() >= equalAnswers;
    return answers.decided;
  }
}
