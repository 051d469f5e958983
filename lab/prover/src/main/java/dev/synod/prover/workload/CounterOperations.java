package dev.synod.prover.workload;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Value;
import dev.synod.simulator.random.Prng;
import org.jspecify.annotations.Nullable;

/** Increments and reads counters. */
final class CounterOperations implements Operations {

  private static final int POWERS = 62;

  private final Workload.Asks.Count count;
  private final HistoryRecorder recorder;
  private final Prng random;

  CounterOperations(Workload.Asks.Count count, HistoryRecorder recorder, Prng random) {
    this.count = count;
    this.recorder = recorder;
    this.random = random;
  }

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

  @Override
  public @Nullable Operation then(Operation done, Value result) {
    return null;
  }
}
