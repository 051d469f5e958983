package dev.synod.examples.cluster;

import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Encodes the messages to peers, and drops those that exceed a frame, such as a batch of large
 * values for a lagging peer. A snapshot later replaces the batch.
 *
 * <p>A protocol retransmits the batch with each heartbeat, and encoding each copy would keep the
 * node's thread from serving clients. After a message that is too large, the same peer therefore
 * gets only messages of that type with fewer entries, for ten times as long as the encoding took.
 */
final class PeerEncoder {

  private static final int BACKOFF_FACTOR = 10;

  /** Limits the backoff after a pause of the JVM, because a backoff also drops batches that fit. */
  private static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(3);

  private record Stream(NodeId peer, Class<?> type) {}

  /** The size is the estimate of {@link Message#bytes}, which counts entries and not values. */
  private record Backoff(int bytes, long untilNanos) {}

  private final Function<Message, byte[]> frames;
  private final LongSupplier nanoTime;
  private final Consumer<String> warnings;
  private final Map<Stream, Backoff> backoffs = new HashMap<>();

  /** Takes a function that throws {@link IllegalArgumentException} if a message is too large. */
  PeerEncoder(Function<Message, byte[]> frames, LongSupplier nanoTime, Consumer<String> warnings) {
    this.frames = frames;
    this.nanoTime = nanoTime;
    this.warnings = warnings;
  }

  /** Returns the frame of a message, or nothing if the message is dropped. */
  Optional<byte[]> encode(Effect.Send send) {
    var stream = new Stream(send.to(), send.message().getClass());
    long start = nanoTime.getAsLong();
    Backoff backoff = backoffs.get(stream);
    if (backoff != null
        && start - backoff.untilNanos() < 0
        && send.message().bytes() >= backoff.bytes()) {
      return Optional.empty();
    }
    try {
      return Optional.of(frames.apply(send.message()));
    } catch (IllegalArgumentException tooLarge) {
      if (backoffs.isEmpty()) {
        warnings.accept("drops messages that are too large: " + tooLarge.getMessage());
      }
      long end = nanoTime.getAsLong();
      long backoffNanos = Math.min(BACKOFF_FACTOR * (end - start), MAX_BACKOFF_NANOS);
      backoffs.put(stream, new Backoff(send.message().bytes(), end + backoffNanos));
      return Optional.empty();
    }
  }
}
