package dev.synod.kafka;

import dev.synod.patterns.host.SimulationHook;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.task.Task;
import dev.synod.patterns.task.TaskHandler;
import dev.synod.patterns.task.TaskOptions;
import dev.synod.patterns.task.TaskPostponedException;
import dev.synod.patterns.task.TaskQueues;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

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
  private static final long PAUSE_MILLIS = 50;

  /** How long a topic can be unknown before its tasks make room for others. */
  private static final long LOOKUP_NANOS = Duration.ofMillis(50).toNanos();

  /** How long a destination can fail before that is reported. A change of leader takes less. */
  private static final long GRACE_NANOS = Duration.ofSeconds(1).toNanos();

  /** The producer requests metadata about once a second. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

  /** How long a task is kept during an outage. Another process may be able to reach Kafka. */
  private static final long HOLD_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long MIN_DELAY_NANOS = Duration.ofMillis(250).toNanos();
  private static final long MAX_DELAY_NANOS = Duration.ofSeconds(30).toNanos();

  private final TaskQueues queues;
  private final ProducerSettings settings;
  private final int attempts;
  private final Producers producers;
  private final Destinations destinations = new Destinations();
  private final Sender sender;
  private final CountDownLatch closing = new CountDownLatch(1);

  private volatile long lastOutage = System.nanoTime();

  /** Creates a relay for a queue with the given effective options. */
  Relay(TaskQueues queues, ProducerSettings settings, TaskOptions options) {
    this.queues = queues;
    this.settings = settings;
    this.attempts = options.attempts();
    this.producers = new Producers(settings);
    Routes routes = new Routes(options.concurrency());
    this.sender = new Sender(settings, producers, destinations, routes, this::isStopping);
  }

  @Override
  public void handle(ProducerRecord<byte[], byte[]> record, Task task) {
    Optional<Predicate<Object>> simulated =
        Optional.ofNullable(SimulationHook.current()).flatMap(SimulationHook.ProcessHost::broker);
    if (simulated.isEmpty()) {
      send(record, task);
    } else if (!simulated.get().test(record)) {
      throw new TaskPostponedException(Duration.ofNanos(MIN_DELAY_NANOS));
    }
  }

  private void send(ProducerRecord<byte[], byte[]> record, Task task) {
    long began = System.nanoTime();
    try {
      while (!isStopping()) {
        Optional<TopicPartition> failing =
            sender.trySend(
                record,
                overdue -> failureToReport(overdue).ifPresent(why -> log(task, why, began)));
        if (failing.isEmpty()) {
          return;
        }
        if (!isStopping()) {
          postponeUnlessOutage(task, failing.get(), began);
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

  private void postponeUnlessOutage(Task task, TopicPartition destination, long began) {
    long silence = producers.silenceNanos();
    long now = System.nanoTime();
    boolean responding = silence < SILENCE_NANOS;
    if (!responding) {
      lastOutage = now;
    }
    // This is for how long the destination has failed although brokers were responding.
    long alone = Math.min(destinations.failingNanos(destination, now), now - lastOutage) - silence;
    boolean isolated =
        destination.partition() == Sender.METADATA ? alone >= LOOKUP_NANOS : responding;
    boolean heldTooLong = now - began >= HOLD_NANOS;
    if (alone >= GRACE_NANOS || (heldTooLong && !responding)) {
      failureToReport(destination).ifPresent(failure -> report(task, failure, began));
    }
    if (isolated || heldTooLong) {
      throw new TaskPostponedException(
          Duration.ofNanos(Math.clamp(alone / 4, MIN_DELAY_NANOS, MAX_DELAY_NANOS)));
    }
  }

  /** Returns a description of a destination's failure now and then. */
  private Optional<KafkaException> failureToReport(TopicPartition destination) {
    boolean responding = producers.silenceNanos() < SILENCE_NANOS;
    Optional<Throwable> cause = destinations.failureToReport(destination, System.nanoTime());
    if (cause.isEmpty()) {
      return Optional.empty();
    }
    String problem =
        responding
            ? "check that it exists and is available, and that this client may write to it"
            : "no broker at %s responds".formatted(String.join(",", settings.servers()));
    String partition = destination.partition() < 0 ? "" : ", partition " + destination.partition();
    return Optional.of(
        new KafkaException(
            "cannot send to topic '%s'%s: %s. Its records stay in the outbox"
                .formatted(destination.topic(), partition, problem),
            cause.get()));
  }

  /**
   * Throwing a failure also stores it with the task, for the operator, but uses up an attempt. Half
   * of the attempts are therefore kept in reserve.
   */
  private void report(Task task, KafkaException failure, long began) {
    if (task.attempt() <= attempts / 2) {
      throw failure;
    }
    log(task, failure, began);
  }

  private void log(Task task, KafkaException failure, long began) {
    long nanos = System.nanoTime() - began;
    queues
        .runtime()
        .observer()
        .happened(new TaskEvent.Failed(task.queue(), task.id(), task.attempt(), failure, nanos));
  }

  /** Returns the running tasks to the queue within a few seconds, and closes the producer. */
  void close(String queue) {
    closing.countDown();
    try {
      queues.removeHandler(queue, Duration.ofNanos(2 * Sender.STOP_NANOS));
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    } finally {
      producers.close();
    }
  }
}
