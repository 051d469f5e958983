package dev.synod.kafka;

import dev.synod.kafka.Routes.Lane;
import dev.synod.kafka.Routes.Response;
import dev.synod.patterns.task.TaskRejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;

/**
 * Makes one attempt to send a record. When the attempt ends, the record is in no producer's buffer,
 * from which it could follow its successors.
 *
 * <p>A record for a partition without a leader is not sent at all, and a broker's error ends the
 * attempt quickly. That leaves brokers that do not respond, which {@link Routes} isolates.
 */
final class Sender {
  /** Stands for the partition while the topic's metadata is unknown. */
  static final int METADATA = -1;

  /** How long a shutdown waits for an acknowledgment. */
  static final long STOP_NANOS = Duration.ofSeconds(2).toNanos();

  private static final long CHECK_NANOS = Duration.ofMillis(100).toNanos();
  private static final long GRACE_NANOS = Duration.ofSeconds(1).toNanos();

  /** Records without a key share a partition for this long, so that they form batches. */
  private static final long STICKY_NANOS = Duration.ofMillis(7).toNanos();

  private final ProducerSettings settings;
  private final Producers producers;
  private final Destinations destinations;
  private final Routes routes;
  private final BooleanSupplier stopping;

  Sender(
      ProducerSettings settings,
      Producers producers,
      Destinations destinations,
      Routes routes,
      BooleanSupplier stopping) {
    this.settings = settings;
    this.producers = producers;
    this.destinations = destinations;
    this.routes = routes;
    this.stopping = stopping;
  }

  /**
   * Returns the destination that is failing, or empty if the record has been acknowledged.
   *
   * @param whileOverdue is called repeatedly while an acknowledgment is overdue
   */
  Optional<TopicPartition> trySend(
      ProducerRecord<byte[], byte[]> record, Consumer<TopicPartition> whileOverdue)
      throws InterruptedException {
    TopicPartition topic = new TopicPartition(record.topic(), METADATA);
    Optional<List<PartitionInfo>> known = call(topic, shared -> shared.partitions(record.topic()));
    if (known.isEmpty()) {
      return Optional.of(topic);
    }
    TopicPartition partition = new TopicPartition(record.topic(), choose(record, known.get()));
    Call<Boolean> send =
        shared -> {
          Route route = route(partition, known.get());
          Lane lane = routes.enter(route, System.nanoTime()).orElseThrow(() -> overdue(route));
          return new Send(partition, route, lane, whileOverdue).run(shared, record);
        };
    return call(partition, send).isPresent() ? Optional.empty() : Optional.of(partition);
  }

  /** Predicts the producer's choice for a key, and otherwise prefers a partition that works. */
  private int choose(ProducerRecord<byte[], byte[]> record, List<PartitionInfo> partitions) {
    if (record.partition() != null) {
      return record.partition();
    }
    int count = Math.max(1, partitions.size());
    if (record.key() != null) {
      return Utils.toPositive(Utils.murmur2(record.key())) % count;
    }
    long now = System.nanoTime();
    int first = Math.floorMod(now / STICKY_NANOS, count);
    for (int step = 0; step < partitions.size(); step++) {
      PartitionInfo each = partitions.get((first + step) % count);
      if (Route.of(each).flatMap(route -> routes.lane(route, now)).isPresent()
          && destinations.wouldAdmit(new TopicPartition(each.topic(), each.partition()), now)) {
        return each.partition();
      }
    }
    return first;
  }

  private static Route route(TopicPartition partition, List<PartitionInfo> partitions) {
    for (PartitionInfo each : partitions) {
      if (each.partition() == partition.partition()) {
        return Route.of(each)
            .orElseThrow(() -> new LeaderNotAvailableException("the partition has no leader"));
      }
    }
    throw new UnknownTopicOrPartitionException(
        "the topic's partition count is " + partitions.size());
  }

  private static NetworkException overdue(Route route) {
    return new NetworkException(route + " does not acknowledge records in time");
  }

  private interface Call<R> {
    R on(RelayProducer shared) throws InterruptedException, ExecutionException;
  }

  /** Makes a call through the destination's circuit breaker, and returns empty if it fails. */
  private <R> Optional<R> call(TopicPartition destination, Call<R> call)
      throws InterruptedException {
    if (!destinations.admits(destination, System.nanoTime())) {
      return Optional.empty();
    }
    RelayProducer shared = null;
    try {
      shared = producers.shared();
      R result = call.on(shared);
      destinations.succeeded(destination);
      return Optional.of(result);
    } catch (ExecutionException | RuntimeException thrown) {
      Throwable failure = causeOf(thrown);
      if (isDefectOfRecord(failure)) {
        destinations.succeeded(destination);
        throw new TaskRejectedException(
            "Kafka cannot accept the record for topic '%s'".formatted(destination.topic()),
            failure);
      }
      destinations.failed(destination, failure, System.nanoTime());
      // A send discards the producer that it has used, which need not be this one.
      if (shared != null && destination.partition() == METADATA) {
        discardIfBroken(shared, thrown);
      }
      return Optional.empty();
    } catch (InterruptedException | Error failure) {
      destinations.failed(destination, failure, System.nanoTime());
      throw failure;
    }
  }

  private static Throwable causeOf(Exception thrown) {
    return thrown instanceof ExecutionException
        ? Objects.requireNonNull(thrown.getCause())
        : thrown;
  }

  private static boolean isDefectOfRecord(Throwable failure) {
    return failure instanceof RecordTooLargeException
        || failure instanceof RecordBatchTooLargeException
        || failure instanceof InvalidRecordException
        || failure instanceof InvalidTimestampException
        || failure instanceof InvalidTopicException;
  }

  /**
   * Some errors leave a producer in a permanent fatal state. A callback's plain {@link
   * KafkaException} is not among them: it means that another record spoiled the batch. Nor is a gap
   * in the sequence numbers, which follows a failed batch and makes the producer start a new epoch.
   */
  private static void discardIfBroken(RelayProducer producer, Exception thrown) {
    Throwable failure = causeOf(thrown);
    boolean usable =
        failure instanceof RetriableException
            || failure instanceof TopicAuthorizationException
            || failure instanceof OutOfOrderSequenceException
            || isDefectOfRecord(failure)
            || (thrown instanceof ExecutionException && !(failure instanceof ApiException));
    if (!usable) {
      producer.discard(RelayProducer.DRAIN);
    }
  }

  /** A send that {@link Routes} has admitted. */
  private final class Send {
    private final TopicPartition partition;
    private final Route route;
    private final Lane lane;
    private final Consumer<TopicPartition> whileOverdue;

    // These add up the checks, so that a pause of this process does not count against a broker.
    private long waitedNanos;
    private long stoppingNanos;
    private long movedNanos;

    Send(TopicPartition partition, Route route, Lane lane, Consumer<TopicPartition> whileOverdue) {
      this.partition = partition;
      this.route = route;
      this.lane = lane;
      this.whileOverdue = whileOverdue;
    }

    boolean run(RelayProducer shared, ProducerRecord<byte[], byte[]> record)
        throws InterruptedException, ExecutionException {
      Response response = Response.UNKNOWN;
      try {
        RelayProducer producer = lane == Lane.PROBE ? producers.forProbe(route) : shared;
        try {
          deliver(producer, record);
          producers.patience.acknowledged(waitedNanos, System.nanoTime());
          response = responded();
          return true;
        } catch (ExecutionException | RuntimeException thrown) {
          response = classify(producer, causeOf(thrown));
          discardIfBroken(producer, thrown);
          if (response == Response.NONE) {
            throw overdue(route);
          }
          throw thrown;
        } finally {
          if (lane == Lane.PROBE) {
            producer.close();
          }
        }
      } finally {
        routes.leave(route, lane, response, System.nanoTime());
      }
    }

    private Response responded() {
      return isLate() ? Response.LATE : Response.PROMPT;
    }

    private boolean isOverdue() {
      return isLate() && waitedNanos >= producers.patience.nanos(System.nanoTime());
    }

    private boolean isLate() {
      return waitedNanos >= settings.overdueAfter().toNanos();
    }

    private Response classify(RelayProducer producer, Throwable failure) {
      if (failure instanceof TimeoutException
          || failure instanceof NetworkException
          || (producer.isDiscarded() && !(failure instanceof ApiException))) {
        boolean tried = waitedNanos > 0 && !(failure instanceof BufferExhaustedException);
        return tried ? Response.NONE : Response.UNKNOWN;
      }
      return responded();
    }

    private void deliver(RelayProducer producer, ProducerRecord<byte[], byte[]> record)
        throws InterruptedException, ExecutionException {
      while (lane == Lane.PROBE && !knowsTopic(producer)) {
        TimeUnit.NANOSECONDS.sleep(CHECK_NANOS);
        check(producer);
      }
      CompletableFuture<Boolean> result = producer.send(record, partition.partition());
      try {
        while (true) {
          try {
            result.get(CHECK_NANOS, TimeUnit.NANOSECONDS);
            return;
          } catch (java.util.concurrent.TimeoutException notYet) {
            check(producer);
          }
        }
      } finally {
        if (!result.isDone()) {
          producer.close();
        }
      }
    }

    private boolean knowsTopic(RelayProducer producer) {
      try {
        return !producer.partitions(partition.topic()).isEmpty();
      } catch (TimeoutException notYet) {
        return false;
      }
    }

    private void check(RelayProducer producer) throws InterruptedException {
      waitedNanos += CHECK_NANOS;
      stoppingNanos = stopping.getAsBoolean() ? stoppingNanos + CHECK_NANOS : 0;
      if (producer.isClosed() || stoppingNanos >= STOP_NANOS) {
        throw overdue(route);
      }
      movedNanos = lane != Lane.NORMAL && hasMoved() ? movedNanos + CHECK_NANOS : 0;
      // The producer does not expire records while it waits for its producer ID.
      if (waitedNanos >= settings.deliveryTimeout().toNanos() + GRACE_NANOS
          || movedNanos >= GRACE_NANOS
          || (lane == Lane.NORMAL && isOverdue())
          || (lane == Lane.PROBE && routes.isTurnOver(route, waitedNanos, System.nanoTime()))) {
        producer.discard(RelayProducer.DRAIN);
      } else if (lane != Lane.NORMAL && isOverdue()) {
        destinations.delayed(partition, overdue(route), System.nanoTime());
        whileOverdue.accept(partition);
      }
    }

    /** A producer waits for a hung broker even after the partition has left that broker. */
    private boolean hasMoved() throws InterruptedException {
      try {
        return !route(partition, producers.shared().partitions(partition.topic())).equals(route);
      } catch (KafkaException unavailable) {
        // A timeout without a cause only means that no broker has supplied the metadata yet.
        return !(unavailable instanceof TimeoutException) || unavailable.getCause() != null;
      }
    }
  }
}
