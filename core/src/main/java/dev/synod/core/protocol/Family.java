package dev.synod.core.protocol;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

/**
 * A kind of protocol, which creates configured instances. Implementations have a public constructor
 * without parameters, so that a changed copy of a protocol can be loaded beside the original.
 */
public interface Family {

  /** The name in lower case, such as raft. */
  String name();

  /** The kinds of milestones that its nodes announce, for faults that start at such a moment. */
  List<String> milestones();

  /**
   * Configures the protocol for a deployment. Options that the deployment does not determine, such
   * as batch sizes and optional features, come from {@code choices}, so that a campaign can vary
   * them.
   */
  Protocol configure(Deployment deployment, Choices choices);

  /** Whether operators can change the members of a cluster. */
  default boolean reconfigures() {
    return false;
  }

  /**
   * Whether operators can transfer the leadership. Clusters of such a protocol may begin with
   * learners.
   */
  default boolean transfersLeadership() {
    return reconfigures();
  }

  /**
   * Values of options on which the guarantees depend, by the option's name, as {@code --set} takes
   * them. Half of the seeds draw some of these, unless a user sets an option or asks for a level.
   * Each run is checked for the guarantees of its own configuration. Values that a cluster is too
   * small for are ignored.
   */
  default SortedMap<String, List<String>> variants() {
    return Collections.emptySortedMap();
  }

  /** The source of configuration options. */
  interface Choices {

    /** A number between the bounds, both included. {@code usual} is the default for users. */
    long between(String what, long low, long high, long usual);

    /** Yes or no. {@code usual} is the default for users. */
    boolean either(String what, boolean usual);

    /**
     * One of several words, on which the guarantees depend: {@code usual}, unless a user sets it or
     * a seed draws one of the {@link Family#variants}.
     */
    default String word(String what, List<String> words, String usual) {
      return usual;
    }

    /**
     * A number on which the guarantees depend: {@code usual}, unless a user sets it or a seed draws
     * one of the variants. A name that begins with {@code first-}, with a range that reaches 2^31 -
     * 1, marks the start of a counter, which some seeds set near its limit.
     */
    default long number(String what, long low, long high, long usual) {
      return usual;
    }

    /** The defaults for users. */
    Choices USUAL =
        new Choices() {
          @Override
          public long between(String what, long low, long high, long usual) {
            return usual;
          }

          @Override
          public boolean either(String what, boolean usual) {
            return usual;
          }
        };
  }
}
