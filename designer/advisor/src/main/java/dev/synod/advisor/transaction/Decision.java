package dev.synod.advisor.transaction;

import dev.synod.design.architecture.TransactionDesign;
import java.util.List;

/** The decision for a transaction. */
public sealed interface Decision {

  /** It can be done. */
  record Decided(TransactionDesign design) implements Decision {}

  /**
   * No pattern meets the requirements.
   *
   * @param missing the objections to each pattern, in sentences
   */
  record Undecided(String id, List<String> missing) implements Decision {
    public Undecided {
      missing = List.copyOf(missing);
    }
  }
}
