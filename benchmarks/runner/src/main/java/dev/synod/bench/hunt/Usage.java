package dev.synod.bench.hunt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The CPU time of a test, in seconds. Other load on the machine hardly changes it. */
record Usage(double jvmSeconds, double databaseSeconds) {

  /** The unit of the times in {@code /proc}; see proc_pid_stat(5). */
  private static final double TICKS_PER_SECOND = 100;

  private static final int OWN_TIME_FIELD = 14;
  private static final int REAPED_TIME_FIELD = 16;
  private static final int FIRST_FIELD_AFTER_NAME = 3;

  double seconds() {
    return jvmSeconds + databaseSeconds;
  }

  /** Only Linux tells the time of processes that have ended, such as those of old connections. */
  static boolean isMeasurable() {
    return Files.isReadable(Path.of("/proc/self/stat"));
  }

  /** Returns the time of the children of a process that have ended. */
  static double ofEndedChildren(ProcessHandle process) throws IOException {
    return secondsAt(process, REAPED_TIME_FIELD);
  }

  /** Returns the time of a process and of all children that it has ever had. */
  static double ofTree(ProcessHandle process) throws IOException {
    double seconds = secondsAt(process, OWN_TIME_FIELD);
    for (ProcessHandle child : process.children().toList()) {
      seconds += secondsAt(child, OWN_TIME_FIELD);
    }
    return seconds + ofEndedChildren(process);
  }

  /** Adds a field with user time and the next one, which has the system time. */
  private static double secondsAt(ProcessHandle process, int field) throws IOException {
    String line;
    try {
      line = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
    } catch (NoSuchFileException ended) {
      return 0;
    }
    String[] fields = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
    int user = field - FIRST_FIELD_AFTER_NAME;
    return (Long.parseLong(fields[user]) + Long.parseLong(fields[user + 1])) / TICKS_PER_SECOND;
  }
}
