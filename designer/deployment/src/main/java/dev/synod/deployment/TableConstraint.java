package dev.synod.deployment;

import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Invariant;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An invariant as a constraint on a table, as far as its expression can be read. */
public sealed interface TableConstraint {

  /** How pages begin to say that a lock keeps an invariant, since no statement does. */
  String BY_LOCK = "a lock: ";

  /** How pages begin to say that the service keeps an invariant: it looks before it writes. */
  String BY_SERVICE = "the service, which has to look";

  Invariant invariant();

  /** The operations that could break it, in Markdown. */
  default String operations() {
    return String.join(", ", invariant().ops().stream().map(Escape::code).toList());
  }

  /**
   * A number has a limit.
   *
   * @param comparison such as {@code >=}, with the column on its left
   */
  record Bound(Invariant invariant, String column, String comparison, String limit)
      implements TableConstraint {

    boolean lower() {
      return comparison.startsWith(">");
    }

    /** Whether the column may have a number. */
    public boolean allows(BigDecimal number) {
      int difference = number.compareTo(new BigDecimal(limit));
      return (difference == 0 && comparison.endsWith("=")) || difference == (lower() ? 1 : -1);
    }
  }

  /**
   * Values are unique.
   *
   * @param columns whose combination is unique; empty for the key
   */
  record Unique(Invariant invariant, List<String> columns) implements TableConstraint {}

  /** A column names a key of another class. */
  record Reference(Invariant invariant, String column, String target) implements TableConstraint {}

  /** A column counts 1, 2, ... without gaps. */
  record Sequence(Invariant invariant, String column) implements TableConstraint {}

  /** A column is the sum of others. */
  record Sum(Invariant invariant, String column) implements TableConstraint {}

  /** A state changes along arrows only; without arrows, the expression does not name them. */
  record Transition(Invariant invariant, List<Arrow> arrows) implements TableConstraint {

    /** The column that holds the state. */
    public static final String COLUMN = "state";

    List<String> states() {
      Set<String> states = new LinkedHashSet<>();
      arrows.forEach(arrow -> states.addAll(List.of(arrow.from(), arrow.to())));
      return List.copyOf(states);
    }
  }

  /** From a state to one that may follow. */
  record Arrow(String from, String to) {}

  /** The expression is prose, so that its columns are unknown. */
  record InWords(Invariant invariant) implements TableConstraint {}

  Pattern NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_-]*");

  /** As {@code stock >= 0}. */
  Pattern BOUND =
      Pattern.compile(
          "\\s*(?:%s\\.)?(%<s)\\s*(>=|<=|>|<)\\s*(-?\\d{1,18}(?:\\.\\d{1,9})?)\\s*"
              .formatted(NAME));

  /** As {@code unique(users.name)}. */
  Pattern UNIQUE =
      Pattern.compile(
          "\\s*unique\\s*\\(\\s*%s\\.(%<s(?:\\s*,\\s*%<s)*)\\s*\\)\\s*".formatted(NAME));

  /** As {@code users.dept in departments.id}. */
  Pattern REFERENCE = Pattern.compile("\\s*%s\\.(%<s)\\s+in\\s+(%<s)\\.%<s\\s*".formatted(NAME));

  /** As {@code sequence(orders.id)}. */
  Pattern SEQUENCE =
      Pattern.compile("\\s*sequence\\s*\\(\\s*%s\\.(%<s)\\s*\\)\\s*".formatted(NAME));

  /** As {@code balance = sum(entries.amount)}. */
  Pattern SUM = Pattern.compile("\\s*(?:%s\\.)?(%<s)\\s*=\\s*sum\\s*\\(.*\\)\\s*".formatted(NAME));

  /** The constraints for the invariants of a class. */
  static List<TableConstraint> of(DataClass data) {
    return data.invariants().stream().map(TableConstraint::of).toList();
  }

  private static TableConstraint of(Invariant invariant) {
    return switch (invariant.type()) {
      case LOWER_BOUND, UPPER_BOUND -> {
        Matcher bound = BOUND.matcher(invariant.expr());
        yield bound.matches()
            ? new Bound(invariant, bound.group(1), bound.group(2), bound.group(3))
            : new InWords(invariant);
      }
      case UNIQUE -> {
        Matcher unique = UNIQUE.matcher(invariant.expr());
        yield new Unique(
            invariant,
            unique.matches() ? List.of(unique.group(1).split("\\s*,\\s*", -1)) : List.of());
      }
      case FOREIGN_KEY -> {
        Matcher reference = REFERENCE.matcher(invariant.expr());
        yield reference.matches()
            ? new Reference(invariant, reference.group(1), reference.group(2))
            : new InWords(invariant);
      }
      case SEQUENCE -> {
        Matcher sequence = SEQUENCE.matcher(invariant.expr());
        yield new Sequence(invariant, sequence.matches() ? sequence.group(1) : "number");
      }
      case SUM -> {
        Matcher sum = SUM.matcher(invariant.expr());
        yield new Sum(invariant, sum.matches() ? sum.group(1) : "total");
      }
      case TRANSITION -> new Transition(invariant, arrows(invariant.expr()));
    };
  }

  /** As {@code placed -> paid -> shipped, placed -> cancelled}; none if it is in words. */
  private static List<Arrow> arrows(String expression) {
    List<Arrow> arrows = new ArrayList<>();
    for (String chain : expression.replaceFirst("^\\s*transition[^:]*:", "").split(",", -1)) {
      List<String> states = Arrays.stream(chain.split("->", -1)).map(String::strip).toList();
      if (states.size() < 2 || !states.stream().allMatch(state -> NAME.matcher(state).matches())) {
        return List.of();
      }
      for (int i = 1; i < states.size(); i++) {
        arrows.add(new Arrow(states.get(i - 1), states.get(i)));
      }
    }
    return arrows;
  }
}
