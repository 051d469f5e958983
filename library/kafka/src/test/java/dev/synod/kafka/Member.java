package dev.synod.kafka;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A process of {@link MemberProgram}, as its parent sees it. The process announces the beginning
 * and the end of each piece of work, so the parent knows what a kill has interrupted.
 */
final class Member {
  /** What a process does. */
  enum Role {
    PRODUCER,
    WORKER,
    CONSUMER
  }

  /** The kinds of work that a kill can interrupt. */
  enum Work {
    PRODUCE,
    RELAY,
    HANDLE,
    STEP,
    CONSUME
  }

  private record Ambush(Work work, ProcessHandle victim, CompletableFuture<Boolean> hit) {}

  private final Jvm jvm;
  private final Thread reader;
  private final Map<String, Work> open = new ConcurrentHashMap<>();
  private final Set<Work> finished = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Ambush> ambush = new AtomicReference<>();

  /** Starts a process, which connects to the database and then waits for its role. */
  Member(int databasePort, String servers) throws IOException {
    jvm = new Jvm(Jvm.command(MemberProgram.class, "" + databasePort, servers).start());
    reader = Thread.ofPlatform().daemon().start(this::read);
  }

  private void read() {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(jvm.process().getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] words = line.split(" ");
        Work work = Work.valueOf(words[1]);
        if (words[0].equals("end")) {
          open.remove(words[2]);
          finished.add(work);
        } else {
          open.put(words[2], work);
          Ambush set = ambush.get();
          if (set != null && set.work() == work) {
            ambush.set(null);
            // Unread output could mean that the work has already ended.
            boolean current = !lines.ready();
            set.victim().destroyForcibly();
            set.victim().onExit().join();
            set.hit().complete(current);
          }
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  void assign(Role role, long seed) throws IOException {
    jvm.process()
        .getOutputStream()
        .write((role + " " + seed + "\n").getBytes(StandardCharsets.UTF_8));
    jvm.process().getOutputStream().flush();
  }

  Jvm jvm() {
    return jvm;
  }

  void requireAlive() {
    if (!jvm.process().isAlive()) {
      throw new AssertionError("a process ended by itself, with " + jvm.process().exitValue());
    }
  }

  boolean hasFinished(Work work) {
    return finished.contains(work);
  }

  /**
   * Kills a process, which can be this one, when this one next begins the given work.
   *
   * @return whether such work was unfinished at the kill
   */
  boolean killDuring(Work work, ProcessHandle victim) throws Exception {
    Ambush set = new Ambush(work, victim, new CompletableFuture<>());
    ambush.set(set);
    Await.until("a process begins " + work, () -> set.hit().isDone() || !reader.isAlive());
    if (!set.hit().isDone()) {
      throw new AssertionError("a process ended by itself");
    }
    if (!victim.equals(jvm.process().toHandle())) {
      return set.hit().get();
    }
    reader.join(); // The output can still contain the end of the work.
    return open.containsValue(work);
  }
}
