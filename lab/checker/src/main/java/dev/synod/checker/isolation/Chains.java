package dev.synod.checker.isolation;

/**
 * A partition of the transactions into chains. In a chain, each transaction precedes the next, in
 * the order of their numbers.
 */
final class Chains {

  private final int[] chains;
  private final int count;

  private Chains(int[] chains, int count) {
    this.chains = chains;
    this.count = count;
  }

  /** The chain of each transaction. */
  int[] chains() {
    return chains;
  }

  /** The number of chains. */
  int count() {
    return count;
  }

  static Chains of(Sessions sessions) {
    return new Chains(sessions.all(), sessions.chains());
  }

  /** One chain per transaction; only for few transactions. */
  static Chains single(int transactions) {
    int[] chains = new int[transactions];
    for (int i = 0; i < transactions; i++) {
      chains[i] = i;
    }
    return new Chains(chains, transactions);
  }

  /** The chains of events. */
  int[] ofEvents(EventModel model) {
    int[] events = new int[model.events(chains.length)];
    for (int event = 0; event < events.length; event++) {
      events[event] = chains[model.transaction(event)];
    }
    return events;
  }
}
