package dev.synod.design.architecture;

import dev.synod.design.architecture.ClassDesign.Access;
import dev.synod.design.architecture.ClassDesign.Load;
import dev.synod.design.architecture.Environment.Speed;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The mean CPU cost of reads and of writes, relative to a typical operation. */
public record MeanWork(double read, double write) {

  /** Returns the means of a workload, weighted by request rate. */
  static MeanWork of(List<Load> workload) {
    return new MeanWork(mean(workload, Access.READ), mean(workload, Access.WRITE));
  }

  private static double mean(List<Load> workload, Access access) {
    double requests = 0;
    double work = 0;
    for (Load load : workload) {
      if (load.access() == access) {
        double rate = load.perSecond().values().stream().mapToDouble(Double::doubleValue).sum();
        requests += rate;
        work += rate * Objects.requireNonNullElse(load.work(), 1.0);
      }
    }
    return requests == 0 ? 1 : work / requests;
  }

  /**
   * Returns the service times for this work. A node that was sized for cheap operations could not
   * keep up at the typical times. The times never grow, because all operations of a kind share one,
   * and a rare expensive query would make every lookup appear slow.
   *
   * @param typical null if operations take no time
   */
  public @Nullable Speed shorten(@Nullable Speed typical) {
    return typical == null
        ? null
        : new Speed(
            typical.readMicros() * Math.min(1, read),
            typical.writeMicros() * Math.min(1, write),
            typical.basis());
  }
}
