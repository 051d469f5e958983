package dev.synod.protocols.zab;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.store.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Serves the clients of this peer (USENIX ATC 2010, section 4). Writes go to the leader, and are
 * answered when they are delivered here. Reads are answered from the peer's own store.
 */
final class Requests {

  /** A read, and the transaction that must be delivered before it. */
  private record Read(long ticket, String key, long zxid, long sinceNanos) {}

  private final PeerState state;
  private final ZabLeader leading;
  private final Delivery delivery;
  private long number;

  /** The tickets of writes that were sent to the leader, by the number of the request. */
  private final LinkedHashMap<Long, Long> writes = new LinkedHashMap<>();

  /** Reads that wait for a sync with the leader. */
  private final LinkedHashMap<Long, Read> syncing = new LinkedHashMap<>();

  /** Reads that wait for a transaction, the oldest first. */
  private final List<Read> waiting = new ArrayList<>();

  Requests(PeerState state, ZabLeader leading, Delivery delivery) {
    this.state = state;
    this.leading = leading;
    this.delivery = delivery;
  }

  void requested(long ticket, Request request) {
    if (!state.serves()) {
      state.outbox.reply(ticket, new Response.NotLeader(null));
      return;
    }
    switch (request) {
      case Request.OpenSession() -> write(ticket, new Command.OpenSession());
      case Request.Operate operate -> operate(ticket, operate);
      case Request.Reconfigure reconfigure -> refuse(ticket, "the members are fixed");
      case Request.TransferLeadership transfer -> refuse(ticket, "an election decides who leads");
    }
  }

  private void refuse(long ticket, String reason) {
    state.outbox.reply(ticket, new Response.Refused(reason));
  }

  private void operate(long ticket, Request.Operate request) {
    if (!(request.operation() instanceof Operation.Read(String key))) {
      write(
          ticket,
          new Command.Operate(
              request.session(), request.sequence(), request.acknowledged(), request.operation()));
    } else if (waiting.size() + syncing.size() >= ZabConfig.WAITING_READS) {
      refuse(ticket, "too many reads wait at this peer");
    } else if (request.level() == Consistency.LINEARIZABLE
        || request.maximumAgeNanos() != Request.Operate.ANY_AGE) {
      sync(ticket, key);
    } else {
      read(new Read(ticket, key, seen(request), state.nowNanos));
    }
  }

  /** The last transaction that the session has seen, if the requested level depends on it. */
  private static long seen(Request.Operate request) {
    return request.level() != Consistency.EVENTUAL
            && request.seen() instanceof SessionToken.Position(long zxid)
        ? zxid
        : Zxid.NONE;
  }

  private RequestOrigin nextCaller() {
    return new RequestOrigin(state.self, state.incarnation, ++number);
  }

  private NodeId leader() {
    return state.leader == null ? state.self : state.leader;
  }

  // Writes

  private void write(long ticket, Command command) {
    if (state.leads() && leading.isFull()) {
      refuse(ticket, "too many transactions wait to be committed");
      return;
    }
    RequestOrigin caller = nextCaller();
    writes.put(caller.number(), ticket);
    if (writes.size() > ZabConfig.WAITING_WRITES) {
      writes.pollFirstEntry();
    }
    if (state.leads()) {
      leading.propose(caller, command);
    } else {
      state.outbox.send(leader(), new ZabMessage.Forward(state.acceptedEpoch(), caller, command));
    }
  }

  /** A write of another peer's client. It is dropped if too many wait, and the peer repeats it. */
  void forwarded(ZabMessage.Forward message) {
    if (state.leads()
        && state.serves()
        && message.epoch() == state.acceptedEpoch()
        && !leading.isFull()) {
      leading.propose(message.caller(), message.command());
    }
  }

  /** A transaction was delivered here. */
  void delivered(RequestOrigin caller, Response response) {
    if (caller.peer().equals(state.self) && caller.incarnation() == state.incarnation) {
      Long ticket = writes.remove(caller.number());
      if (ticket != null) {
        state.outbox.reply(ticket, response);
      }
    }
  }

  // Reads

  private void sync(long ticket, String key) {
    RequestOrigin caller = nextCaller();
    syncing.put(caller.number(), new Read(ticket, key, Zxid.NONE, state.nowNanos));
    state.outbox.send(leader(), new ZabMessage.Sync(state.acceptedEpoch(), caller));
  }

  /** The leader has answered a sync. */
  void synced(ZabMessage.Synced message) {
    RequestOrigin caller = message.caller();
    Read read = caller.incarnation() == state.incarnation ? syncing.remove(caller.number()) : null;
    if (read != null) {
      read(new Read(read.ticket, read.key, message.zxid(), read.sinceNanos));
    }
  }

  private void read(Read read) {
    if (read.zxid <= delivery.delivered()) {
      answer(read);
    } else {
      waiting.add(read);
    }
  }

  private void answer(Read read) {
    state.outbox.reply(
        read.ticket, new Response.Answered(delivery.store().read(read.key), delivery.delivered()));
  }

  /** Answers the reads whose transaction is delivered. */
  void advance() {
    if (!waiting.isEmpty()) {
      List<Read> all = List.copyOf(waiting);
      waiting.clear();
      all.forEach(this::read);
    }
  }

  /**
   * Gives up reads that have waited for an election timeout. A message may be lost, or the
   * transaction may not exist.
   */
  void expire() {
    long since = state.nowNanos - state.config.electionNanos();
    while (!syncing.isEmpty() && syncing.firstEntry().getValue().sinceNanos <= since) {
      decline(syncing.pollFirstEntry().getValue());
    }
    while (!waiting.isEmpty() && waiting.getFirst().sinceNanos <= since) {
      decline(waiting.removeFirst());
    }
  }

  private void decline(Read read) {
    state.outbox.reply(read.ticket, new Response.NotLeader(null));
  }

  /**
   * This peer stops serving clients. Reads have no effect, so their clients may ask elsewhere.
   * Writes get no answer, since they may still be committed.
   */
  void abandon() {
    syncing.values().forEach(this::decline);
    waiting.forEach(this::decline);
    syncing.clear();
    waiting.clear();
    writes.clear();
  }
}
