package dev.synod.simulator;

/**
 * The kinds of events in the queue. An event's kind and the machines that it concerns are packed
 * into one number.
 */
enum EventKind {
  START,
  DELIVERY,
  REQUEST,
  ANSWER,
  TIMER,
  SYNCED,
  WAKE,
  UNBLOCK,
  RESTART,
  FAULT_BEGINS,
  FAULT_FLAPS,
  FAULT_ENDS,
  HEAL,
  WORKED;

  private static final EventKind[] ALL = values();
  private static final int KIND_BITS = 5;
  private static final int END_BITS = 12;
  private static final int KIND_MASK = (1 << KIND_BITS) - 1;
  private static final int END_MASK = (1 << END_BITS) - 1;

  /** An event of this kind at one machine, with the index of another machine or a small number. */
  @SuppressWarnings("EnumOrdinal") // the queue holds numbers, not objects
  int of(int end, int other) {
    return ordinal() | end << KIND_BITS | other << (KIND_BITS + END_BITS);
  }

  /** Whether the event is the arrival of a message, a request or an answer. */
  boolean isMessage() {
    return this == DELIVERY || this == REQUEST || this == ANSWER;
  }

  static EventKind kind(int what) {
    return ALL[what & KIND_MASK];
  }

  static int end(int what) {
    return what >>> KIND_BITS & END_MASK;
  }

  static int other(int what) {
    return what >>> (KIND_BITS + END_BITS);
  }
}
