package dev.synod.core.protocol;

/**
 * A notable state change of a node, for example that it became leader, granted a vote or committed.
 * A protocol's milestones are a sealed interface of records that extends this one.
 */
public interface Milestone {

  /** The kind in lower case with hyphens, the same for all milestones of a kind. */
  String kind();
}
