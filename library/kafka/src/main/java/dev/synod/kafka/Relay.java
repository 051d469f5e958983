package dev.synod.kafka;

import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskPostponedException;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.utils.Utils;

/**
 * Sends one record per task, and returns when the broker has acknowledged it.
 *
 * <p>Only a defect of the record itself makes a dead letter. Every other failure leaves the task in
 * the queue, in one of two ways. If no broker responds, no other task could succeed either, so the
 * handlers keep their tasks and wait. The database then has little to do, and the relay resumes as
 * soon as a broker is back. If brokers respond but one topic or partition fails, its tasks are
 * postponed at once, for longer the longer it has failed, which leaves the threads to the others.
 */
final class Relay implements TaskHandler<ProducerRecord<byte[], byte[]>> {
  /** Stands for the partition while the topic's metadata is unknown. */
  private static final int METADATA = -2;

  /** Stands for the partition that the producer chooses for a record without a key. */
  private static final int ANY = -1;

  private static final long PAUSE_MILLIS = 50;
  private static final long CHECK_MILLIS = 250;

  /** How long a destination can fail before its tasks make room for others. */
  private static final long GRACE_NANOS = Duration.ofSeconds(1).toNanos();

  /** The client repeats a request that has failed at least once a second. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

  /** How long a task is kept during an outage. Another process may be able to reach Kafka. */
  private static final long HOLD_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long MIN_DELAY_NANOS = Duration.ofMillis(250).toNanos();
  private static final long MAX_DELAY_NANOS = Duration.ofSeconds(30).toNanos();

  /** How long a shutdown waits for an acknowledgment. */
  private static final long STOP_NANOS = Duration.ofSeconds(2).toNanos();

  private final TaskQueues queues;
  private final ProducerSettings settings;
  private final int attempts;
  private final Producers producers;
  private final Destinations destinations = new Destinations();
  private final CountDownLatch closing = new CountDownLatch(1);

  private volatile long lastOutage = System.nanoTime();

  /** Creates a relay for a queue that allows the given number of attempts. */
  Relay(TaskQueues queues, ProducerSettings settings, int attempts) {
    this.queues = queues;
    this.settings = settings;
    this.attempts = attempts;
    this.producers = new Producers(settings);
  }

  @Override
  public void handle(ProducerRecord<byte[], byte[]> record, Task task) {
    long began = System.nanoTime();
    try {
      while (!isStopping()) {
        Optional<TopicPartition> failing = trySend(record);
        if (failing.isEmpty()) {
          return;
        }
        long silence = checkSilence(began);
        long now = System.nanoTime();
        // This is for how long the destination has failed although brokers were responding.
        long alone =
            Math.min(destinations.failingNanos(failing.get(), now), now - lastOutage) - silence;
        if (!isStopping() && (alone >= GRACE_NANOS || now - began >= HOLD_NANOS)) {
          report(task, failing.get(), silence < SILENCE_NANOS, now - began);
          throw new TaskPostponedException(
              Duration.ofNanos(Math.clamp(alone / 4, MIN_DELAY_NANOS, MAX_DELAY_NANOS)));
        }
        if (closing.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
          break;
        }
      }
    } catch (InterruptedException interrupt) {
      // A timeout must not use up an attempt either.
    }
    throw new TaskPostponedException(Duration.ZERO);
  }

  private boolean isStopping() {
    return closing.getCount() == 0 || !queues.isRunning();
  }

  /** Silence means an outage only if a request has been waiting. An idle producer is silent too. */
  private long checkSilence(long waitingSince) {
    long silence = producers.silenceNanos();
    long now = System.nanoTime();
    if (silence >= SILENCE_NANOS && now - waitingSince >= GRACE_NANOS) {
      lastOutage = now;
    }
    return silence;
  }

  /** Returns the destination that is failing, or empty if the record has been acknowledged. */
  private Optional<TopicPartition> trySend(ProducerRecord<byte[], byte[]> record)
      throws InterruptedException {
    TopicPartition topic = new TopicPartition(record.topic(), METADATA);
    Optional<TopicPartition> partition = call(topic, producer -> partition(producer, record));
    if (partition.isEmpty()) {
      return Optional.of(topic);
    }
    return call(partition.get(), producer -> send(producer, record)).isPresent()
        ? Optional.empty()
        : partition;
  }

  /** Predicts the producer's choice. This selects the circuit breaker, and not the partition. */
  private static TopicPartition partition(
      Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record) {
    int count = Math.max(1, producer.partitionsFor(record.topic()).size());
    int chosen = record.key() == null ? ANY : Utils.toPositive(Utils.murmur2(record.key())) % count;
    return new TopicPartition(
        record.topic(), Objects.requireNonNullElse(record.partition(), chosen));
  }

  private interface Call<R> {
    R on(Producer<byte[], byte[]> producer) throws InterruptedException, ExecutionException;
  }

  /** Makes a call through the destination's circuit breaker, and returns empty if it fails. */
  private <R> Optional<R> call(TopicPartition destination, Call<R> call)
      throws InterruptedException {
    if (!destinations.admits(destination, System.nanoTime())) {
      return Optional.empty();
    }
    Producer<byte[], byte[]> producer = null;
    try {
      producer = producers.get();
      R result = call.on(producer);
      destinations.succeeded(destination);
      return Optional.of(result);
    } catch (ExecutionException | RuntimeException thrown) {
      boolean answered = thrown instanceof ExecutionException;
      Throwable failure = answered ? Objects.requireNonNull(thrown.getCause()) : thrown;
      if (isDefectOfRecord(failure)) {
        destinations.succeeded(destination);
        throw new TaskRejectedException(
            "Kafka cannot accept the record for topic '%s'".formatted(destination.topic()),
            failure);
      }
      destinations.failed(destination, failure, System.nanoTime());
      if (producer != null && !leavesProducerUsable(failure, answered)) {
        producers.discard(producer);
      }
      return Optional.empty();
    } catch (InterruptedException | Error failure) {
      destinations.failed(destination, failure, System.nanoTime());
      throw failure;
    }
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
   * KafkaException} is not among them: it means that another record spoiled the batch.
   */
  private static boolean leavesProducerUsable(Throwable failure, boolean answered) {
    return failure instanceof RetriableException
        || failure instanceof TopicAuthorizationException
        || (answered && !(failure instanceof ApiException));
  }

  private boolean send(Producer<byte[], byte[]> producer, ProducerRecord<byte[], byte[]> record)
      throws InterruptedException, ExecutionException {
    CompletableFuture<Boolean> result = new CompletableFuture<>();
    // The producer makes the headers read-only, so interceptors need a copy for each attempt.
    var unused =
        producer.send(
            new ProducerRecord<>(
                record.topic(),
                record.partition(),
                record.timestamp(),
                record.key(),
                record.value(),
                List.of(record.headers().toArray())),
            (metadata, failure) -> {
              if (failure == null) {
                result.complete(true);
              } else {
                result.completeExceptionally(failure);
              }
            });
    try {
      return await(producer, result);
    } finally {
      // Otherwise the record could leave the buffer after its successors were sent by others.
      if (!result.isDone()) {
        producers.discard(producer);
      }
    }
  }

  private boolean await(Producer<byte[], byte[]> producer, CompletableFuture<Boolean> result)
      throws InterruptedException, ExecutionException {
    long sent = System.nanoTime();
    long running = sent;
    // The producer does not expire records while it waits for its producer ID.
    long limit = settings.deliveryTimeout().toNanos() + GRACE_NANOS;
    while (true) {
      try {
        return result.get(CHECK_MILLIS, TimeUnit.MILLISECONDS);
      } catch (java.util.concurrent.TimeoutException notYet) {
        checkSilence(sent);
        long now = System.nanoTime();
        running = isStopping() ? running : now;
        if (!producers.isCurrent(producer) || now - sent >= limit || now - running >= STOP_NANOS) {
          throw new TimeoutException(
              "no acknowledgment after %d ms".formatted(TimeUnit.NANOSECONDS.toMillis(now - sent)));
        }
      }
    }
  }

  /**
   * Reports a failure now and then. Throwing it also stores it with the task, for the operator, but
   * uses up an attempt. Half of the attempts are therefore kept in reserve.
   */
  private void report(Task task, TopicPartition destination, boolean responding, long nanos) {
    Optional<Throwable> cause = destinations.failureToReport(destination, System.nanoTime());
    if (cause.isEmpty()) {
      return;
    }
    String problem =
        responding
            ? "check that it exists and is available, and that this client may write to it"
            : "no broker at %s responds".formatted(settings.servers());
    String partition = destination.partition() < 0 ? "" : ", partition " + destination.partition();
    KafkaException failure =
        new KafkaException(
            "cannot send to topic '%s'%s: %s. Its records stay in the outbox"
                .formatted(destination.topic(), partition, problem),
            cause.get());
    if (task.attempt() <= attempts / 2) {
      throw failure;
    }
    queues
        .runtime()
        .observer()
        .happened(new TaskEvent.Failed(task.queue(), task.id(), task.attempt(), failure, nanos));
  }

  /** Returns the running tasks to the queue within a few seconds, and closes the producer. */
  void close(String queue) {
    closing.countDown();
    try {
      queues.removeHandler(queue, Duration.ofNanos(2 * STOP_NANOS));
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    } finally {
      producers.close();
    }
  }
}
