package dev.synod.examples.replicated;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts the processes of a run, and kills them when the run is interrupted. The main thread
 * continues while a shutdown hook runs, so a start after the kill is refused.
 */
final class ChildProcesses {
  private final List<Process> started = new ArrayList<>();
  private boolean isKilled;

  synchronized Process start(ProcessBuilder command) throws IOException {
    if (isKilled) {
      throw new IOException("the run was interrupted");
    }
    Process child = command.start();
    started.add(child);
    return child;
  }

  /** Kills each started process and its descendants. */
  synchronized void killAll() {
    isKilled = true;
    for (Process child : started) {
      List<ProcessHandle> descendants = child.isAlive() ? child.descendants().toList() : List.of();
      child.toHandle().destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }
}
