package dev.synod.protocols.replication;

import dev.synod.core.protocol.Milestone;
import java.util.Arrays;
import java.util.List;

/**
 * A milestone whose kind is the name of its record or enum constant: {@code BecameLeader} and
 * {@code BECAME_LEADER} have the kind {@code became-leader}.
 */
public interface NamedMilestone extends Milestone {

  @Override
  @SuppressWarnings("EnumOrdinal") // the kinds are in the order of the constants
  default String kind() {
    return MilestoneKinds.of(getClass()).get(this instanceof Enum<?> it ? it.ordinal() : 0);
  }

  /**
   * The kinds of these records, or of the constants of an enum. Seeds draw their faults from this
   * list, so another order gives other runs.
   */
  static List<String> kinds(Class<?>... types) {
    return Arrays.stream(types).flatMap(type -> MilestoneKinds.of(type).stream()).toList();
  }
}
