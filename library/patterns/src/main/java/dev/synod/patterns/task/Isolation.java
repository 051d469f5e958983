package dev.synod.patterns.task;

import dev.synod.patterns.work.Mutex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lets the suspects of all queues of a process run one at a time, so that a crash can be attributed
 * to one of them. Other tasks do not wait for a suspect.
 */
final class Isolation {
  private final Mutex mutex = new Mutex();
  private final List<Suspect> running = new ArrayList<>();

  /**
   * An attempt of a task that may crash its process.
   *
   * @param until when other suspects stop waiting for it
   * @param share records in the store that the attempt is no longer isolated
   */
  record Suspect(HeldTask held, long until, Runnable share) {}

  /** Admits a suspect and returns those that are running beside it, or empty if it must wait. */
  Optional<List<Suspect>> enter(Suspect suspect, long now) {
    return mutex.locked(() -> {
      running.removeIf(other -> other.held().returned || other.held().isStuck());
      if (running.stream().anyMatch(other -> now - other.until() < 0)) {
        return Optional.empty();
      }
      List<Suspect> others = List.copyOf(running);
      running.add(suspect);
      return Optional.of(others);
    });
  }
}
