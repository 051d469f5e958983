package dev.synod.prover.workload;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.simulator.random.Prng;

/** Increments and reads counters. */
record CounterOperations(Workload.Asks.Count count, HistoryRecorder recorder, Prng random)
    implements Operations {

  private static final int POWERS = 62;

  @Override
  public Operation first() {
    String key = count.keys().key(random.unit());
    return random.between(0, 99) < count.readPercent() ? new Operation.Read(key) : writing(key);
  }

  /** When all powers of two were added to a key, the next key follows. */
  @Override
  public Operation writing(String key) {
    int additions = recorder.addition(key);
    return additions < POWERS
        ? new Operation.Apply(key, "add", Value.of(1L << additions))
        : writing(key + "+");
  }
}
