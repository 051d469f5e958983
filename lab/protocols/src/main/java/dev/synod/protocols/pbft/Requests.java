package dev.synod.protocols.pbft;

import dev.synod.core.protocol.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Client requests that this member has not executed. */
final class Requests {

  private static final int MOST = 10_000;

  /**
   * A request is dropped after this number of ticks, when its client has given up. It outlasts the
   * longest view change timer, because that timer stops when no request waits.
   */
  private static final int MOST_TICKS =
      Statuses.TICKS_A_TIMEOUT * (1 + (1 << ViewChanges.MOST_DOUBLINGS));

  private final PbftState replica;

  /** The oldest first. */
  private final SequencedMap<ClientRequest.Id, Waiting> waiting = new LinkedHashMap<>();

  private long ticks;

  /** Whether all requests are known to have a pre-prepare, as in most steps of a primary. */
  private boolean allOrdered;

  Requests(PbftState replica) {
    this.replica = replica;
  }

  /** A request with all its attempts. */
  static final class Waiting {
    private final ClientRequest request;

    /** The tick at which it last arrived, or its view began. */
    private long since;

    private boolean over;

    /** Whether a pre-prepare of the current view contains it. */
    private boolean ordered;

    private Waiting(ClientRequest request) {
      this.request = request;
    }

    /** Whether it was executed, or its client has given up. */
    boolean isOver() {
      return over;
    }
  }

  /** Adds a request, or answers it if it was executed before. Attempts are ordered only once. */
  void add(ClientRequest request) {
    Response earlier = replica.service.answer(request);
    if (earlier != null) {
      replica.outbox.reply(request.ticket(), earlier);
    } else if (request.signed() && waiting.size() < MOST) {
      waiting.computeIfAbsent(request.id(), id -> new Waiting(request)).since = ticks;
      allOrdered = false;
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** The request that has waited longest. There has to be one. */
  Waiting oldest() {
    return waiting.firstEntry().getValue();
  }

  /** The oldest requests without a pre-prepare. They have one from now on. */
  List<ClientRequest> nextBatch() {
    if (allOrdered) {
      return List.of();
    }
    List<ClientRequest> batch = new ArrayList<>();
    for (Waiting each : waiting.values()) {
      if (batch.size() == replica.config.batchRequests()) {
        break;
      }
      if (!each.ordered) {
        each.ordered = true;
        batch.add(each.request);
      }
    }
    allOrdered = batch.size() < replica.config.batchRequests();
    return batch;
  }

  /** Counts a tick of the status timer, and drops requests whose clients have given up. */
  void tick() {
    ticks++;
    waiting.values().forEach(each -> each.over = ticks - each.since > MOST_TICKS);
    waiting.values().removeIf(Waiting::isOver);
  }

  /** The requests without a pre-prepare. */
  List<ClientRequest> unordered() {
    List<ClientRequest> unordered = new ArrayList<>();
    for (Waiting each : waiting.values()) {
      if (!each.ordered) {
        unordered.add(each.request);
      }
    }
    return unordered;
  }

  /** A view starts: requests that were ordered in an earlier one may have to be ordered again. */
  void viewBegins() {
    for (Waiting each : waiting.values()) {
      each.ordered = false;
      each.since = ticks; // The view change timer starts only now.
    }
    allOrdered = false;
  }

  void ordered(PbftMessage.PrePrepare prePrepare) {
    for (ClientRequest request : prePrepare.requests()) {
      Waiting known = waiting.get(request.id());
      if (known != null) {
        known.ordered = true;
      }
    }
  }

  /** Answers the requests that a fetched state has executed. */
  void settle() {
    for (Waiting each : List.copyOf(waiting.values())) {
      Response response = replica.service.answer(each.request);
      if (response != null) {
        executed(each.request, response);
      }
    }
  }

  /** A request was executed. If its session has expired, it had no effect. */
  void executed(ClientRequest request, Response response) {
    Waiting known = waiting.remove(request.id());
    if (known != null) {
      known.over = true;
    }
    replica.outbox.reply(request.ticket(), response);
  }
}
