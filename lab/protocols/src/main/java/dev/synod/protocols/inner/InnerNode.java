package dev.synod.protocols.inner;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Node;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A node that runs inside another one. The outer node starts it, passes on its {@link
 * InnerMessage}, {@link InnerTimer} and {@link Event.Flushed} events, and sends it requests like a
 * client.
 */
public final class InnerNode {

  /** The services of the outer node. */
  public interface Outer {

    /** Executes an effect. Appends and checkpoints are written in order. */
    void carryOut(Effect effect);

    /** The number of writes that the outer node has emitted since it started. */
    long writes();

    /**
     * The inner node has answered a request. Its step has ended, so it can get the next request
     * immediately.
     */
    void answered(int group, long number, Response response);

    /**
     * All records of the journal except those of this group, for a checkpoint of the whole journal.
     */
    List<JournalRecord> othersThan(int group);
  }

  private final int group;
  private final int firstTimer;
  private final Node node;
  private final Outer outer;

  private final Consumer<Effect> effects = this::turn;
  private final ArrayDeque<Effect.Reply> replies = new ArrayDeque<>();

  /** The outer node's write count at each write of this node that is not durable yet. */
  private final ArrayDeque<Long> unflushed = new ArrayDeque<>();

  /** This node's part of the outer node's journal. */
  private List<JournalRecord> journal = new ArrayList<>();

  private long flushed;

  /**
   * An inner node that has not started.
   *
   * @param group identifies it among the inner nodes
   * @param firstTimer the position of its first timer among those of the outer node
   */
  public InnerNode(int group, int firstTimer, Node node, Outer outer) {
    this.group = group;
    this.firstTimer = firstTimer;
    this.node = node;
    this.outer = outer;
  }

  /** Starts the node with its own records from the outer node's journal. */
  public void start(long nowNanos, List<JournalRecord> whole) {
    List<JournalRecord> own = new ArrayList<>();
    for (JournalRecord record : whole) {
      if (record instanceof InnerRecord(int of, JournalRecord inner) && of == group) {
        own.add(inner);
        journal.add(record);
      }
    }
    step(nowNanos, new Event.Started(own));
  }

  /** A message from its group arrived. */
  public void received(long nowNanos, NodeId from, Message message) {
    step(nowNanos, new Event.Received(from, message));
  }

  /** One of its timers expired. */
  public void fired(long nowNanos, Timer timer) {
    step(nowNanos, new Event.Fired(timer));
  }

  /** This number of writes of the outer node is durable. */
  public void flushed(long nowNanos, long writes) {
    long before = flushed;
    while (!unflushed.isEmpty() && unflushed.element() <= writes) {
      unflushed.remove();
      flushed++;
    }
    if (flushed > before) {
      step(nowNanos, new Event.Flushed(flushed));
    }
  }

  /**
   * Sends a request. The answer arrives by {@link Outer#answered} with the same number, now or
   * later.
   */
  public void ask(long nowNanos, long number, Request request) {
    step(nowNanos, new Event.Requested(number, request));
  }

  /** This node's part of the outer node's journal, for a checkpoint of another part. */
  public List<JournalRecord> journal() {
    return journal;
  }

  /** The node itself, for invariants. */
  public Node node() {
    return node;
  }

  private void step(long nowNanos, Event event) {
    node.on(nowNanos, event, effects);
    while (!replies.isEmpty()) {
      Effect.Reply reply = replies.remove();
      outer.answered(group, reply.ticket(), reply.response());
    }
  }

  private void turn(Effect effect) {
    switch (effect) {
      case Effect.Send(NodeId to, Message message) ->
          outer.carryOut(new Effect.Send(to, InnerMessage.of(group, message)));
      case Effect.SetTimer(Timer timer, long least, long most) ->
          outer.carryOut(new Effect.SetTimer(timer(timer), least, most));
      case Effect.CancelTimer(Timer timer) -> outer.carryOut(new Effect.CancelTimer(timer(timer)));
      case Effect.Append(JournalRecord record) -> {
        InnerRecord own = new InnerRecord(group, record);
        journal.add(own);
        write(new Effect.Append(own));
      }
      case Effect.Checkpoint(List<JournalRecord> records) -> {
        journal = new ArrayList<>();
        records.forEach(record -> journal.add(new InnerRecord(group, record)));
        List<JournalRecord> all = new ArrayList<>(outer.othersThan(group));
        all.addAll(journal);
        write(new Effect.Checkpoint(all));
      }
      case Effect.Reply reply -> replies.add(reply);
      case Effect.Sync sync -> outer.carryOut(sync);
      case Effect.Announce announce -> outer.carryOut(announce);
    }
  }

  private void write(Effect effect) {
    outer.carryOut(effect);
    unflushed.add(outer.writes());
  }

  private InnerTimer timer(Timer timer) {
    return new InnerTimer(group, timer, firstTimer + timer.ordinal());
  }
}
