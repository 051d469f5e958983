package dev.synod.protocols.store;

import dev.synod.core.guarantee.Consistency;
import dev.synod.core.protocol.Outbox;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import dev.synod.core.protocol.SessionToken;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Reads that a node answers from its own store, once that has reached a position of the log. */
public final class WaitingReads {

  /**
   * A client's read.
   *
   * @param position of the command that the store has to apply first
   * @param sinceNanos the node's clock when the read began to wait
   */
  public record Read(long ticket, String key, long position, long sinceNanos) {}

  private final Outbox outbox;
  private final Supplier<Store> store;
  private final LongSupplier applied;

  /** In the order of their arrival. */
  private final List<Read> waiting = new ArrayList<>();

  /**
   * No reads.
   *
   * @param store the node's current store
   * @param applied the position that it has reached
   */
  public WaitingReads(Outbox outbox, Supplier<Store> store, LongSupplier applied) {
    this.outbox = outbox;
    this.store = store;
    this.applied = applied;
  }

  /** The position that a read below linearizable waits for: what its session has seen. */
  public static long seen(Request.Operate request) {
    return request.level() != Consistency.EVENTUAL
            && request.seen() instanceof SessionToken.Position(long index)
        ? index
        : 0;
  }

  /** The number of reads that wait. */
  public int size() {
    return waiting.size();
  }

  /** Answers a read now, or keeps it until the store has reached its position. */
  public void add(Read read) {
    if (!tryAnswer(read)) {
      waiting.add(read);
    }
  }

  /** Answers the reads whose position the store has reached. */
  public void advance() {
    if (!waiting.isEmpty()) {
      waiting.removeIf(this::tryAnswer);
    }
  }

  private boolean tryAnswer(Read read) {
    long position = applied.getAsLong();
    if (read.position > position) {
      return false;
    }
    outbox.reply(read.ticket, new Response.Answered(store.get().read(read.key), position));
    return true;
  }

  /**
   * Gives up the first reads that have waited since this instant or longer.
   *
   * @param refusal the answer to each of them
   */
  public void expire(long sinceNanos, Function<Read, Response> refusal) {
    while (!waiting.isEmpty() && waiting.getFirst().sinceNanos <= sinceNanos) {
      Read read = waiting.removeFirst();
      outbox.reply(read.ticket, refusal.apply(read));
    }
  }
}
