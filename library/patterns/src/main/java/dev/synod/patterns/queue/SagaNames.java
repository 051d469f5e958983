package dev.synod.patterns.queue;

import dev.synod.patterns.api.Internal;

/** The names that are reserved for sagas. */
@Internal
public final class SagaNames {

  /** The prefix of the task queue of each saga definition, and of the store key of each saga. */
  public static final String PREFIX = "saga/";

  private SagaNames() {}
}
