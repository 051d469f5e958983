package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.store.StoreException;
import dev.synod.testing.DiskStall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Concurrent calls during a disk stall, none of which may report a write made in the stall. */
public final class StalledCalls {

  /**
   * Correct calls block, so there is no event to wait for. A slow machine can hide a defect for
   * this long, but cannot fail a correct store.
   */
  private static final int OBSERVED_POLLS = 40;

  private static final int POLLS_FOR_A_KNOWN_DEFECT = 2_400;

  private static final long POLL_NANOS = 50_000_000;

  private final List<Thread> threads = new ArrayList<>();
  private final Map<String, String> violations = new ConcurrentHashMap<>();
  private volatile boolean stopped;
  private int mostPolls = OBSERVED_POLLS;

  /** For a test of a defective store, which must find the defect even on a slow machine. */
  public static StalledCalls expectingViolation() {
    StalledCalls calls = new StalledCalls();
    calls.mostPolls = POLLS_FOR_A_KNOWN_DEFECT;
    return calls;
  }

  /** Repeats a call in a new thread, until it returns true because it has seen such a write. */
  public void start(String name, Callable<Boolean> seesWrite) {
    threads.add(Thread.ofPlatform().daemon().name(name).start(() -> repeat(name, seesWrite)));
  }

  private void repeat(String name, Callable<Boolean> seesWrite) {
    while (!stopped && !violations.containsKey(name)) {
      try {
        if (seesWrite.call()) {
          violations.put(name, "reported a write that is not on disk");
        }
      } catch (Exception failure) {
        if (!isTransient(failure)) {
          violations.put(name, failure.toString());
        }
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private static boolean isTransient(Exception failure) {
    // Class 42 contains the errors in a statement, such as a missing table.
    return failure instanceof SQLException sql
        ? !String.valueOf(sql.getSQLState()).startsWith("42")
        : failure instanceof StoreException store && store.isTransient();
  }

  /** Crashes the server, restarts it, and fails if a call has seen a write before the crash. */
  public void crashAndVerify(DiskStall stall, Runnable restart) throws InterruptedException {
    for (int poll = 0; poll < (violations.isEmpty() ? mostPolls : OBSERVED_POLLS); poll++) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    stopped = true;
    // A driver may send a blocked request again after the restart, and then it rightly succeeds.
    Map<String, String> beforeCrash = new TreeMap<>(violations);
    stall.crash();
    restart.run();
    for (Thread thread : threads) {
      thread.join();
    }
    assertThat(beforeCrash).as("calls during the stall").isEmpty();
  }
}
