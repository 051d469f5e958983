package dev.synod.prover.scenario;

import dev.synod.core.protocol.Family;
import dev.synod.simulator.random.Prng;

/**
 * Random options. The usual value has a probability of at least a quarter, and a third for options
 * with two values, since bugs are more likely in what is tested less.
 */
record RandomChoices(Prng random) implements Family.Choices {

  @Override
  public long between(String what, long low, long high, long usual) {
    Prng stream = random.split(what);
    return stream.chance(250_000) ? usual : stream.between(low, high);
  }

  @Override
  public boolean either(String what, boolean usual) {
    return random.split(what).chance(333_000) == usual;
  }
}
