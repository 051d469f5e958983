package dev.synod.advisor;

import dev.synod.core.guarantee.Consistency;
import dev.synod.design.requirements.DataClass.Operation;
import dev.synod.design.requirements.DataClass.PartitionAvailability;
import dev.synod.design.requirements.DataClass.Staleness;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The consistency and latency that one operation needs.
 *
 * @param session the session guarantees; empty for operations that see the latest value
 * @param staleness the maximum age of the values that are read; null if not given
 * @param p99Nanos the maximum latency at the 99th percentile; infinite if not given
 * @param reason the reason in the requirements
 */
record OperationNeed(
    Operation operation,
    Freshness freshness,
    List<Consistency> session,
    @Nullable Staleness staleness,
    double p99Nanos,
    PartitionAvailability partition,
    String reason) {

  /** The required freshness of a read. */
  enum Freshness {
    /** Every acknowledged write: linearizable. Operations that change data are of this kind. */
    LATEST,
    /** At least the values that its session has written and read. */
    SESSION,
    /** Any value, possibly old. */
    ANY
  }

  OperationNeed {
    session = List.copyOf(session);
  }

  boolean writes() {
    return operation.kind().writes();
  }

  /** Whether a copy may answer that lacks acknowledged writes. */
  boolean mayBeOld() {
    return !writes() && freshness == Freshness.ANY;
  }
}
