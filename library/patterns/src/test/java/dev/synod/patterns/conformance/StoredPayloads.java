package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.idempotency.JsonMapping;
import dev.synod.patterns.idempotency.ResultCodec;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.time.Duration;
import java.time.Instant;

/** A JSON payload, and an occurrence with its period, as this version writes them. */
public final class StoredPayloads {

  static final Note NOTE = new Note("Åsa");
  static final Instant START = Instant.parse("2020-01-01T00:00:00Z");

  /** Has occurrences at the start and on the following day. Only the second one runs. */
  static final Schedule BILLING =
      Schedule.every(Duration.ofDays(1)).startingAt(START).endingAt(START.plusSeconds(100_000));

  private StoredPayloads() {}

  /** The payload that is stored as JSON. */
  record Note(String text) {}

  /** Writes into queues that are still empty. */
  public static void write(TaskStore tasks) throws Exception {
    try (TaskQueues queues = TaskQueues.over(tasks)) {
      queues.stop(Duration.ZERO);
      boolean added = tasks.transaction(connection -> notes(queues).in(connection).add("1", NOTE));
      assertThat(added).isTrue();
      RecurringTasks recurring = RecurringTasks.of(queues);
      recurring.declare("billing", BILLING);
      recurring.enqueueDue();
    }
  }

  static Tasks<Note> notes(TaskQueues queues) {
    JsonMapping mapping =
        new JsonMapping(
            value -> value instanceof Note note ? "{\"text\":\"" + note.text() + "\"}" : "true",
            (json, type) -> new Note(json.replaceAll("^\\{\"text\":\"|\"}$", "")));
    return queues.of("notes", ResultCodec.ofJson(Note.class, mapping));
  }
}
