package dev.synod.protocols.partitioned;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import dev.synod.core.protocol.Timer;
import dev.synod.protocols.inner.InnerNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** This member's copy of a group: its Raft node, and the requests of other nodes to it. */
final class GroupReplica implements InnerNode.Outer {

  /** The number for internal reads of the own copy, which are answered immediately. */
  private static final long OWN = Long.MIN_VALUE;

  private final int group;
  private final StepOutbox outbox;
  private final IntFunction<List<JournalRecord>> others;
  private final InnerNode raft;

  /** Keys to read once the copy is known to be up to date, by request. */
  private final Map<Long, List<String>> looks = new HashMap<>();

  /** The requests for which that became known in this step. */
  private final List<Long> confirmed = new ArrayList<>();

  private Response.@Nullable Answered own;
  private boolean leads;

  /**
   * A copy that has not started.
   *
   * @param firstTimer the position of its first timer among those of this node
   * @param others all records of the journal except those of a group
   */
  GroupReplica(
      int group,
      int firstTimer,
      Node raft,
      StepOutbox outbox,
      IntFunction<List<JournalRecord>> others) {
    this.group = group;
    this.outbox = outbox;
    this.others = others;
    this.raft = new InnerNode(group, firstTimer, raft, this);
  }

  /** Whether this member leads the group, as far as it knows. */
  boolean leads() {
    return leads;
  }

  /** The records of the group. */
  List<JournalRecord> journal() {
    return raft.journal();
  }

  // ---- events

  void start(List<JournalRecord> journal) {
    raft.start(outbox.nowNanos(), journal);
  }

  void received(NodeId from, Message message) {
    raft.received(outbox.nowNanos(), from, message);
    answerLooks();
  }

  void fired(Timer timer) {
    raft.fired(outbox.nowNanos(), timer);
    answerLooks();
  }

  void flushed(long writes) {
    raft.flushed(outbox.nowNanos(), writes);
    answerLooks();
  }

  // ---- questions

  void ask(PartitionedMessage.Ask ask) {
    raft.ask(outbox.nowNanos(), ask.number(), ask.request());
  }

  /**
   * Reads keys of the own copy, after bringing it up to date if needed. The request to the group
   * has the negative number of the original one.
   */
  void look(PartitionedMessage.Look look) {
    if (look.latest()) {
      looks.put(look.number(), look.keys());
      read(-look.number(), look.keys().getFirst(), Consistency.LINEARIZABLE);
      answerLooks();
    } else {
      answer(look.number(), read(look.keys()));
    }
  }

  private void read(long number, String key, Consistency level) {
    Request read =
        new Request.Operate(0, 0, 0, SessionToken.NOTHING, new Operation.Read(key), level);
    raft.ask(outbox.nowNanos(), number, read);
  }

  /** Reads all keys between two steps of the Raft node, so that they are from one position. */
  private Response read(List<String> keys) {
    List<Value> values = new ArrayList<>(keys.size());
    SessionToken position = SessionToken.NOTHING;
    for (String key : keys) {
      read(OWN, key, Consistency.EVENTUAL);
      Response.Answered answered = Objects.requireNonNull(own);
      values.add(answered.result());
      position = answered.seen();
    }
    return new Response.Answered(new Value.Sequence(values), position);
  }

  private void answerLooks() {
    if (confirmed.isEmpty()) {
      return;
    }
    for (long question : confirmed) {
      List<String> keys = looks.remove(question);
      if (keys != null) { // null for a duplicate request
        answer(question, read(keys));
      }
    }
    confirmed.clear();
  }

  private void answer(long question, Response response) {
    outbox.send(
        StepOutbox.asker(question), new PartitionedMessage.Reply(group, question, response));
  }

  // ---- effects of the Raft node

  @Override
  public void answered(int of, long number, Response response) {
    if (number == OWN) {
      own = (Response.Answered) response;
    } else if (number > 0) {
      answer(number, response);
    } else if (response instanceof Response.Answered) {
      confirmed.add(-number);
    } else if (looks.remove(-number) != null) {
      answer(-number, response);
    }
  }

  @Override
  public void carryOut(Effect effect) {
    if (effect instanceof Effect.Announce(var milestone)) {
      switch (milestone.kind()) {
        case "became-leader" -> leads = true;
        case "stepped-down" -> leads = false;
        default -> {}
      }
    }
    outbox.carryOut(effect);
  }

  @Override
  public long writes() {
    return outbox.writes();
  }

  @Override
  public List<JournalRecord> othersThan(int of) {
    return others.apply(of);
  }
}
