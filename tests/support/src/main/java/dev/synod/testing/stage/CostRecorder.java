package dev.synod.testing.stage;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records the bytes that each test allocates, and the programs that the JVM starts, if the property
 * {@code synod.tests.costs} is true. Unlike times, these hardly depend on the host or its load.
 * Tests that run concurrently get equal shares, and a class pays for its own setup.
 */
public final class CostRecorder implements TestExecutionListener {

  /** A system property, because a test can start a launcher in another class loader. */
  private static final String RUNNING = "synod.tests.running";

  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Long> bytes = new TreeMap<>();

  /** The name of each running class or test, by its unique ID. */
  private final Map<String, String> running = new HashMap<>();

  /** The test that began last at each time, which probably started the programs of that time. */
  private final NavigableMap<Instant, String> begun = new ConcurrentSkipListMap<>();

  private boolean isOutermost;
  private volatile @Nullable StartedPrograms programs;
  private long allocated;

  static boolean isInTest() {
    return Boolean.getBoolean(RUNNING);
  }

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    isOutermost = !isInTest();
    System.setProperty(RUNNING, "true");
    if (isOutermost
        && Boolean.getBoolean("synod.tests.costs")
        && plan.countTestIdentifiers(test -> test.getSource().isPresent()) > 0) {
      programs = new StartedPrograms();
      allocated = allocatedBytes();
    }
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    nameOf(test)
        .ifPresent(name ->
            update(() -> {
              running.put(test.getUniqueId(), name);
              begun.put(Instant.now(), name);
            }));
  }

  /**
   * A module whose tests are all skipped still reports, so that its budget does not look unused.
   */
  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    nameOf(test).ifPresent(name -> update(() -> bytes.putIfAbsent(name, 0L)));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    update(() -> running.remove(test.getUniqueId()));
  }

  private void update(Runnable change) {
    if (programs == null) {
      return;
    }
    lock.lock();
    try {
      long now = allocatedBytes();
      List<String> innermost =
          running.keySet().stream()
              .filter(id -> running.keySet().stream().noneMatch(it -> it.startsWith(id + "/")))
              .map(running::get)
              .toList();
      innermost.forEach(name -> bytes.merge(name, (now - allocated) / innermost.size(), Long::sum));
      allocated = now;
      change.run();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    StartedPrograms started = programs;
    programs = null;
    if (isOutermost) {
      System.clearProperty(RUNNING);
    }
    if (started == null) {
      return;
    }
    List<String> lines = new ArrayList<>();
    bytes.forEach((test, sum) -> lines.add("bytes\t" + test + "\t" + sum));
    bytes.clear();
    try {
      for (StartedPrograms.Start start : started.stop()) {
        var test = begun.floorEntry(start.time());
        lines.add(start.kind() + "\t" + (test == null ? "setup" : test.getValue()) + "\t1");
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    StageReport.append(lines);
  }

  private static Optional<String> nameOf(TestIdentifier test) {
    return switch (test.getSource().orElse(null)) {
      case MethodSource method -> Optional.of(method.getClassName() + "#" + method.getMethodName());
      case ClassSource type -> Optional.of(type.getClassName());
      case null, default -> Optional.empty();
    };
  }

  private static long allocatedBytes() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes()
        - SharedSetup.allocatedBytes();
  }
}
