package dev.synod.patterns.broadcast;

import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.DataLoss;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.StoreException;
import dev.synod.time.broadcast.TotalOrderBroadcast;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One member of a total order broadcast whose log is in a store. Any number of members may crash,
 * join and leave. A member makes progress while it reaches the store: if it lags, members that
 * write at least five times a second pause for up to two seconds at a time, in which it must catch
 * up. This class is thread-safe.
 *
 * <p>Each member has one thread, which runs the application's callbacks and completes the stages.
 * Code in that thread delays all broadcasts of this member, and one that it waits for times out. A
 * stage that fails may do so in another thread.
 *
 * <p>The log is trimmed only if a member uses {@link #deliverFromSnapshot}. All members that
 * deliver should then use it, because one that needs a trimmed message and has no snapshots stops.
 *
 * @param <P> the payload type
 */
public final class StoreBroadcast<P> implements TotalOrderBroadcast<P>, AutoCloseable {
  private final LogEntries entries;
  private final ResultCodec<P> codec;
  private final LogMember<P> member;

  private StoreBroadcast(
      LogEntries entries, ResultCodec<P> codec, BroadcastOptions options, Bytes initial) {
    this.entries = entries;
    this.codec = codec;
    member = new LogMember<>(entries, codec, options, initial);
  }

  /** Starts a member with the default options. The caller closes the member, and then the store. */
  public static <P> StoreBroadcast<P> over(
      CoordinationStore store, String name, ResultCodec<P> codec) {
    return start(Leases.over(store), name, codec, BroadcastOptions.DEFAULT);
  }

  /**
   * Starts a member, without waiting for the store.
   *
   * @param leases provides the store, and the timeout of a broadcast
   * @param name the name of the log, which is the same for all members and has no slash
   * @throws IllegalArgumentException if the store can lose acknowledged writes, or the name is
   *     invalid
   */
  public static <P> StoreBroadcast<P> start(
      Leases leases, String name, ResultCodec<P> codec, BroadcastOptions options) {
    return start(leases, name, codec, options, Bytes.EMPTY);
  }

  /** Starts a member that gives a new log a first snapshot, unless that is empty. */
  static <P> StoreBroadcast<P> start(
      Leases leases, String name, ResultCodec<P> codec, BroadcastOptions options, Bytes initial) {
    Capabilities store = leases.store().capabilities();
    if (DataLoss.LOG.forbids(leases.store())) {
      throw new IllegalArgumentException(
          ("log '%s' cannot use a store with %s replication and %s durability, which can lose"
                  + " acknowledged writes, so members could deliver different messages. Use a store"
                  + " with POWER_LOSS durability and SINGLE_NODE or LINEARIZABLE replication.")
              .formatted(name, store.replication(), store.durability()));
    }
    if (codec.id().isEmpty() || Bytes.utf8(codec.id()).size() > ResultCodec.MOST_ID) {
      throw new IllegalArgumentException("the ID of a codec must have 1 to 64 bytes");
    }
    StoreBroadcast<P> broadcast =
        new StoreBroadcast<>(
            new LogEntries(leases, name, store.limits(), new AtomicLong()),
            codec,
            options,
            initial);
    leases.host().startWatch("synod-log " + name, broadcast.member::run);
    return broadcast;
  }

  /**
   * {@inheritDoc}
   *
   * <p>Messages that wait together share one write. If delivery has started, this member delivers
   * the message before the stage completes. The stage fails with a {@code TimeoutException} if the
   * store does not confirm the write in time, with an {@code IllegalStateException} if the member
   * has stopped, and with a {@code RejectedExecutionException} if 64 MiB of messages are waiting.
   *
   * @throws IllegalArgumentException if the message exceeds {@link #maxMessageBytes}, or the codec
   *     cannot decode it; nothing is sent
   */
  @Override
  public CompletionStage<Long> broadcast(P payload) {
    Bytes message = codec.encode(Objects.requireNonNull(payload, "payload"));
    if (message.size() > maxMessageBytes()) {
      throw new IllegalArgumentException(
          "a message must be at most %d bytes, but was %d"
              .formatted(maxMessageBytes(), message.size()));
    }
    // A message that no member can decode would stop all of them.
    codec.decode(message, codec.version());
    return member.request(message);
  }

  /**
   * {@inheritDoc}
   *
   * <p>If the store does not respond, the position is checked later, and the member stops if the
   * position was trimmed. The member also stops if the log ends before the preceding position.
   */
  @Override
  public void deliverFrom(long position, Delivery<P> delivery) {
    if (position < 1) {
      throw new IllegalArgumentException("position must be at least 1, but was " + position);
    }
    Head head = member.isDelivering() ? null : readHead().orElse(null);
    if (head != null && position < head.start().position()) {
      throw new IllegalArgumentException(
          Deliveries.describeTrimmed(entries.name(), position, head));
    }
    deliver(position, delivery, null);
  }

  private Optional<Head> readHead() {
    try {
      return entries
          .read(LogEntries.HEAD)
          .filter(entry -> !entry.released())
          .map(Entry::value)
          .map(Head::decode);
    } catch (StoreException unavailable) {
      return Optional.empty();
    } catch (InterruptedException interrupted) {
      entries.leases().host().current().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Restores the latest snapshot, if there is one, and delivers the messages after it. From then on
   * this member takes snapshots, and restores a later one whenever it has fallen too far behind.
   * Call either this method or {@link #deliverFrom}, once.
   *
   * @throws IllegalStateException if delivery has already started
   */
  public void deliverFromSnapshot(Snapshots snapshots, Delivery<P> delivery) {
    deliver(1, delivery, Objects.requireNonNull(snapshots, "snapshots"));
  }

  private void deliver(long position, Delivery<P> delivery, @Nullable Snapshots snapshots) {
    Objects.requireNonNull(delivery, "delivery");
    if (!member.deliverTo(new Deliveries<>(entries, codec, position, delivery, snapshots))) {
      throw new IllegalStateException("delivery has already started");
    }
  }

  /** Returns the limit for an encoded message, which is slightly less than the store's limit. */
  public int maxMessageBytes() {
    return entries.limits().valueBytes() - Batch.HEADER_BYTES - Batch.sizeOf(Bytes.EMPTY);
  }

  /** Returns the limit for a snapshot, which is slightly less than the store's limit. */
  public int maxSnapshotBytes() {
    return Deliveries.maxSnapshotBytes(entries.limits());
  }

  /**
   * Returns a stage that completes when this member's thread has ended. The stage fails if the
   * member has stopped by itself: with a {@link LogLostException}, or because a callback threw or
   * the store was closed.
   */
  public CompletionStage<@Nullable Void> stopped() {
    return member.stopped();
  }

  /** Delivers all messages that any member has been told about before this call. */
  CompletableFuture<Long> catchUp() {
    return member.request(null);
  }

  /** Returns the number of reads that the store has answered. */
  long responses() {
    return entries.responses().get();
  }

  /** Throws the reason if this member has stopped. */
  void checkRunning() {
    RuntimeException reason = member.stopReason();
    if (reason != null) {
      throw reason;
    }
  }

  /**
   * Stops this member, without waiting for a running callback. The stages of unconfirmed broadcasts
   * fail, although their messages may still be delivered. The log and the store are not affected.
   */
  @Override
  public void close() {
    member.close();
  }
}
