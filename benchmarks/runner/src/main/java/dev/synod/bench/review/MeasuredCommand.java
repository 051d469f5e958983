package dev.synod.bench.review;

import com.sun.management.OperatingSystemMXBean;
import dev.synod.bench.processor.PeakMemory;
import dev.synod.cli.Main;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/** Runs the {@code synod} command, and prints its CPU time and peak memory to standard error. */
public final class MeasuredCommand {

  private MeasuredCommand() {}

  /** Takes the arguments of {@code synod}. */
  public static void main(String[] arguments) {
    Runtime.getRuntime().addShutdownHook(new Thread(MeasuredCommand::printUsage));
    Main.main(arguments);
  }

  private static void printUsage() {
    long nanos =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    long peak = PeakMemory.mebibytes();
    System.err.printf(
        Locale.ROOT,
        "%.1f s of CPU time, peak RSS %s%n",
        nanos / 1e9,
        peak == 0 ? "unknown" : peak + " MB");
  }
}
