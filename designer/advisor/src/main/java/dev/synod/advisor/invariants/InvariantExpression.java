package dev.synod.advisor.invariants;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A parsed expression of the requirements, before its names are resolved. */
sealed interface InvariantExpression {

  /**
   * A formula.
   *
   * @param text the source text of the formula
   * @param variables its variables in order of appearance, without domains and merge rules
   */
  record Always(String text, Formula formula, List<Variable> variables)
      implements InvariantExpression {
    public Always {
      variables = List.copyOf(variables);
    }

    Problem.Invariant invariant() {
      return new Problem.Invariant.Always(text, formula);
    }

    /** A name as near to this as can be that nothing has. */
    String free(String name) {
      return InvariantExpression.free(name, variables.stream().map(Variable::name).toList());
    }
  }

  /** Transitions between states, as chains. */
  record Chains(List<List<String>> chains) implements InvariantExpression {
    public Chains {
      chains = chains.stream().map(List::copyOf).toList();
    }
  }

  /** Null if it is not of the language that the package describes. */
  static @Nullable InvariantExpression read(String text) {
    try {
      return new InvariantParser(text).expression();
    } catch (InvariantParser.SyntaxException e) {
      return null;
    }
  }

  /** A name as near to this as can be that is not among the taken. */
  static String free(String name, List<String> taken) {
    String free = name;
    while (taken.contains(free)) {
      free += "_";
    }
    return free;
  }
}
