package dev.synod.protocols.replication;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.JournalRecord;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The disk of a node, which syncs when a test says so, and the promises that wait for it.
 *
 * @param <S> a message on its way
 */
public final class ManualDisk<S> {

  private record Held<S>(long writes, S sent) {}

  private final List<JournalRecord> durable = new ArrayList<>();
  private final ArrayDeque<Effect> unsynced = new ArrayDeque<>();
  private final ArrayDeque<Held<S>> held = new ArrayDeque<>();
  private long flushed;

  /** What a node reads at its start. */
  public List<JournalRecord> journal() {
    return List.copyOf(durable);
  }

  /** Takes an append or a checkpoint. */
  public void write(Effect effect) {
    unsynced.add(effect);
  }

  /** The number of writes since the last crash. */
  public long writes() {
    return flushed + unsynced.size();
  }

  /** How many of them are durable. */
  public long flushed() {
    return flushed;
  }

  /** Whether all writes are durable. */
  public boolean isSynced() {
    return unsynced.isEmpty();
  }

  /** Keeps a message back if it is a promise that must wait. */
  public boolean holds(Message message, S sent) {
    return message instanceof Promise && !isSynced() && held.add(new Held<>(writes(), sent));
  }

  /** Makes all writes durable, and returns the promises that may leave now. */
  public List<S> flush() {
    return flush(writes());
  }

  /** Makes this number of writes durable, and returns the promises that may leave now. */
  public List<S> flush(long upTo) {
    for (; flushed < upTo; flushed++) {
      switch (unsynced.remove()) {
        case Effect.Append append -> durable.add(append.record());
        case Effect.Checkpoint checkpoint -> {
          durable.clear();
          durable.addAll(checkpoint.records());
        }
        case Effect other -> throw new IllegalStateException("not a write: " + other);
      }
    }
    List<S> released = new ArrayList<>();
    while (!held.isEmpty() && held.element().writes() <= flushed) {
      released.add(held.remove().sent());
    }
    return released;
  }

  /** Loses the promises, and the unsynced writes except the first {@code surviving}. */
  public void crash(int surviving) {
    flush(flushed + surviving);
    unsynced.clear();
    held.clear();
    flushed = 0;
  }
}
