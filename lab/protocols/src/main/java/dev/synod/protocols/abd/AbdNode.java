package dev.synod.protocols.abd;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Outbox;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.protocols.replication.CompactingJournal;
import dev.synod.protocols.store.LocalSessions;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member: stores versions of all keys, and executes the operations of its own clients. */
final class AbdNode implements Node {

  private static final int MOST_PHASES = 10_000;
  private static final int PHASE_BITS = 40;

  private final NodeId self;
  private final Abd config;

  /** The stored versions, by key. */
  private final SortedMap<String, Version> versions = new TreeMap<>();

  /** The operations in progress, by the number of their phase. */
  private final SortedMap<Long, PendingOperation> phases = new TreeMap<>();

  private final Outbox outbox = new Outbox();
  private final CompactingJournal disk;
  private LocalSessions sessions;
  private long incarnation;

  /** Whether the record of this start is durable. Sessions and timestamps depend on it. */
  private boolean serves;

  private long lastPhase;
  private long lastCounter;

  AbdNode(NodeId self, Abd config) {
    this.self = self;
    this.config = config;
    sessions = new LocalSessions(self, 0);
    disk =
        new CompactingJournal(
            outbox, this::records, last -> config.journalRecords() + 2L * versions.size());
  }

  @Override
  public void on(long nowNanos, Event event, Consumer<? super Effect> effects) {
    outbox.beginStep(effects);
    switch (event) {
      case Event.Started(List<JournalRecord> journal) -> start(journal);
      case Event.Requested(long ticket, Request request) -> requested(nowNanos, ticket, request);
      case Event.Received(NodeId from, AbdMessage message) -> received(from, message);
      case Event.Received other ->
          throw new IllegalArgumentException("unexpected event for ABD: " + other);
      case Event.Fired fired -> retry(nowNanos);
      case Event.Flushed flushed -> serves = true;
    }
  }

  private void start(List<JournalRecord> journal) {
    for (JournalRecord record : journal) {
      switch ((AbdRecord) record) {
        case AbdRecord.Incarnation(long number) -> incarnation = number;
        case AbdRecord.Stored(String key, Version version) -> versions.put(key, version);
      }
    }
    incarnation++;
    sessions = new LocalSessions(self, incarnation);
    lastPhase = incarnation << PHASE_BITS; // answers to earlier starts may still arrive
    disk.append(new AbdRecord.Incarnation(incarnation));
    setTimer();
  }

  // ---- clients

  private void requested(long nowNanos, long ticket, Request request) {
    switch (request) {
      case Request.OpenSession open ->
          outbox.reply(
              ticket,
              serves ? sessions.open() : new Response.Refused("this node has just started"));
      case Request.Operate operate -> operate(nowNanos, ticket, operate);
      case Request.Reconfigure other ->
          outbox.refuse(ticket, "membership changes are not supported");
      case Request.TransferLeadership other -> outbox.refuse(ticket, "this protocol has no leader");
    }
  }

  private void operate(long nowNanos, long ticket, Request.Operate request) {
    boolean read = request.operation() instanceof Operation.Read;
    if (!serves) {
      outbox.refuse(ticket, "this node has just started");
    } else if (!read && !(request.operation() instanceof Operation.Write)) {
      outbox.refuse(ticket, "a register supports only reads and writes");
    } else if (phases.size() >= MOST_PHASES) {
      outbox.refuse(ticket, phases.size() + " operations are pending on this node");
    } else if (read || sessions.begin(request, ticket, outbox)) {
      begin(new PendingOperation(nowNanos, ticket, request));
    }
  }

  /** Asks all members. The answers of a quorum suffice. */
  private void begin(PendingOperation phase) {
    lastPhase++;
    phases.put(lastPhase, phase);
    config.deployment().voters().forEach(member -> ask(member, lastPhase, phase));
  }

  private void ask(NodeId member, long number, PendingOperation phase) {
    String key = phase.request.operation().key();
    outbox.send(
        member,
        phase.stores
            ? new AbdMessage.Store(number, key, phase.newest)
            : new AbdMessage.Query(number, key));
  }

  private void received(NodeId from, AbdMessage message) {
    switch (message) {
      case AbdMessage.Query(long number, String key) ->
          outbox.send(from, new AbdMessage.QueryReply(number, version(key)));
      case AbdMessage.Store(long number, String key, Version version) -> {
        hold(key, version);
        outbox.send(from, new AbdMessage.StoreReply(number));
      }
      case AbdMessage.QueryReply(long number, Version version) -> {
        PendingOperation phase = phases.get(number);
        if (phase != null && phase.found(from, version) == config.readQuorum()) {
          phases.remove(number);
          foundNewest(phase);
        }
      }
      case AbdMessage.StoreReply(long number) -> {
        PendingOperation phase = phases.get(number);
        if (phase != null && phase.stored(from) == config.writeQuorum()) {
          phases.remove(number);
          outbox.announce(AbdMilestone.QUORUM_HOLDS);
          finish(phase);
        }
      }
    }
  }

  /** The first phase is over. The version that it found is safe only if a quorum has it. */
  private void foundNewest(PendingOperation phase) {
    if (phase.request.operation() instanceof Operation.Write(String key, Value value)) {
      lastCounter = Math.max(lastCounter, phase.newest.timestamp().counter()) + 1;
      Timestamp timestamp = new Timestamp(lastCounter, self.number(), incarnation);
      phase.store(new Version(timestamp, value));
      begin(phase);
      outbox.announce(AbdMilestone.WRITE_BEGINS);
    } else if (isDone(phase)) {
      finish(phase);
    } else {
      phase.store(phase.newest);
      begin(phase);
    }
  }

  private boolean isDone(PendingOperation read) {
    return switch (config.writeBack()) {
      case ALWAYS -> false;
      case NEEDED -> read.holders() >= config.writeQuorum();
      case NEVER -> true;
    };
  }

  private void finish(PendingOperation phase) {
    boolean read = phase.request.operation() instanceof Operation.Read;
    Response answer =
        new Response.Answered(read ? phase.newest.value() : Value.TRUE, SessionToken.NOTHING);
    sessions.answered(phase.request, answer);
    outbox.reply(phase.ticket, answer);
  }

  // ---- the store

  /** The stored version of a key. */
  Version version(String key) {
    return versions.getOrDefault(key, Version.NONE);
  }

  private void hold(String key, Version version) {
    if (version.timestamp().compareTo(version(key).timestamp()) > 0) {
      versions.put(key, version);
      disk.append(new AbdRecord.Stored(key, version));
    }
  }

  /** The records that replace the journal at a checkpoint. */
  private List<JournalRecord> records() {
    List<JournalRecord> all = new ArrayList<>();
    all.add(new AbdRecord.Incarnation(incarnation));
    versions.forEach((key, version) -> all.add(new AbdRecord.Stored(key, version)));
    return all;
  }

  // ---- lost messages

  private void setTimer() {
    long span = config.deployment().electionTimeoutNanos() / 4;
    outbox.setTimer(AbdTimer.RETRY, span);
  }

  /** Repeats unanswered requests, and gives up operations without a waiting client. */
  private void retry(long nowNanos) {
    long patience = 10 * config.deployment().electionTimeoutNanos();
    for (Iterator<Map.Entry<Long, PendingOperation>> all = phases.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<Long, PendingOperation> one = all.next();
      if (nowNanos - one.getValue().sinceNanos > patience) {
        all.remove();
      } else if (one.getValue().tick()) {
        config.deployment().voters().stream()
            .filter(member -> !one.getValue().heard(member))
            .forEach(member -> ask(member, one.getKey(), one.getValue()));
      }
    }
    setTimer();
  }

  // ---- for invariants

  /** The number of writes since the node started. */
  long writes() {
    return disk.writes();
  }

  /** What this node had before a crash, and lacks after its restart; null if nothing. */
  @Nullable String lostBy(AbdNode restarted) {
    if (restarted.incarnation <= incarnation) {
      return "its incarnation number";
    }
    return restarted.versions.equals(versions) ? null : "its versions " + versions;
  }

  @Override
  public String summary() {
    return versions.size() + " keys, " + phases.size() + " operations in progress";
  }
}
