package dev.synod.checker.register;

import dev.synod.checker.budget.BudgetMeter;

/** An operation for each key, or each chain, as one session after the other sees it. */
final class LatestBySession {

  private final int[] operation;

  /** The session that set each value, from 1. Values of other sessions are ignored. */
  private final int[] by;

  private LatestBySession(int places) {
    this.operation = new int[places];
    this.by = new int[places];
  }

  /** Has no places if the budget lacks the memory. */
  static LatestBySession of(int places, BudgetMeter meter) {
    return new LatestBySession(meter.take(8L * places) ? places : 0);
  }

  /** The last value of the session, or none. */
  int get(int session, int place) {
    return by[place] == session + 1 ? operation[place] : RegisterHistory.NONE;
  }

  void set(int session, int place, int value) {
    by[place] = session + 1;
    operation[place] = value;
  }
}
