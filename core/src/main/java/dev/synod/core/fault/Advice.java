package dev.synod.core.fault;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the repairs for one fault.
 *
 * @param facts what is known about the code. If an aspect has several facts, as in a listener that
 *     both writes rows and calls a service, the advice covers each of them.
 */
public record Advice(FaultKind kind, List<Fact> facts) implements Serializable {

  /** The facts for the aspects about which nothing is known. */
  private static final List<Fact> ASSUMED =
      List.of(
          Fact.JPA,
          Fact.SQL,
          Fact.ROWS,
          Fact.CALL,
          Fact.MESSAGE,
          Fact.REQUEST,
          Fact.BOOT_CLIENT,
          Fact.NO_STARTER);

  /** Sorts the facts, so that equal knowledge gives equal advice. */
  public Advice {
    facts = facts.stream().distinct().sorted().toList();
  }

  public static Advice of(FaultKind kind, Fact... facts) {
    return new Advice(kind, List.of(facts));
  }

  /** Adds those of some facts whose aspect is still unknown. */
  public Advice completedBy(Collection<Fact> others) {
    Stream<Fact> missing =
        others.stream()
            .filter(other -> facts.stream().noneMatch(each -> each.aspect == other.aspect));
    return new Advice(kind, Stream.concat(facts.stream(), missing).toList());
  }

  /** Returns the first repair for each case, and the next one if the first has a precondition. */
  public List<Repair> preferred() {
    List<List<Fact>> open = new ArrayList<>(cases());
    List<Repair> chosen = new ArrayList<>();
    for (Repair repair : kind.repairs()) {
      if (open.stream().anyMatch(repair::fits)) {
        chosen.add(repair);
        open.removeIf(each -> !repair.hasPrecondition() && repair.fits(each));
      }
    }
    // One change for all cases is simpler than a further change for some of them.
    if (!chosen.isEmpty()
        && !chosen.getLast().hasPrecondition()
        && cases().stream().allMatch(chosen.getLast()::fits)) {
      chosen.subList(0, chosen.size() - 1).removeIf(each -> !each.hasPrecondition());
    }
    return chosen;
  }

  /** Returns the other repairs that fit, including those for which the starter must be added. */
  public List<Repair> alternatives() {
    List<Repair> preferred = preferred();
    List<List<Fact>> cases = of(kind, Fact.STARTER).completedBy(facts).cases();
    return kind.repairs().stream()
        .filter(each -> !preferred.contains(each) && cases.stream().anyMatch(each::fits))
        .toList();
  }

  /** Returns the instructions of the preferred repairs, and says if a case has none. */
  public String fix() {
    List<Repair> preferred = preferred();
    List<String> texts = new ArrayList<>();
    if (kind == FaultKind.RACE) {
      texts.add("The cause was not recognized. Usually, a check precedes a write.");
    }
    List<List<Fact>> undecided = List.of();
    for (Repair each : preferred) {
      texts.add((undecided.stream().anyMatch(each::fits) ? "Otherwise: " : "") + describe(each));
      undecided = cases().stream().filter(one -> each.hasPrecondition() && each.fits(one)).toList();
    }
    if (preferred.isEmpty()) {
      Repair nearest =
          new Advice(kind, facts.stream().filter(each -> each.aspect != Fact.Aspect.STORE).toList())
              .preferred().stream().findFirst().orElse(kind.repairs().getLast());
      texts.add("Synod has no tested repair for this code. Adapt the following. " + nearest.text());
    } else if (cases().stream()
        .anyMatch(each ->
            !each.contains(Fact.ROWS)
                && facts.stream().anyMatch(fact -> fact.aspect == Fact.Aspect.EFFECT)
                && preferred.stream().noneMatch(repair -> repair.fits(each)))) {
      texts.add("Synod has no tested repair for the other effects.");
    }
    return String.join(" ", texts);
  }

  /**
   * Returns the titles of the alternatives, for a report that has no room for their instructions.
   */
  public String otherTitles() {
    return alternatives().stream().map(Repair::title).collect(Collectors.joining("; "));
  }

  /** Returns the instructions of each alternative. */
  public List<String> otherFixes() {
    return alternatives().stream().map(this::describe).toList();
  }

  /** Returns the instructions of a repair, and names its cases if it does not fit all. */
  private String describe(Repair repair) {
    List<Fact> all = completedBy(ASSUMED).facts;
    Predicate<Fact> selects =
        fact ->
            repair.accepts(fact)
                && all.stream()
                    .anyMatch(other -> other.aspect == fact.aspect && !repair.accepts(other));
    return (facts.contains(Fact.STARTER) ? "" : repair.starterPrefix())
        + Repair.scopeOf(all.stream().filter(selects).toList())
        + repair.instructions();
  }

  /** Returns each combination of one fact for each aspect. */
  private List<List<Fact>> cases() {
    List<Fact> all = completedBy(ASSUMED).facts;
    Stream<List<Fact>> cases = Stream.of(List.of());
    for (Fact.Aspect aspect : Fact.Aspect.values()) {
      cases =
          cases.flatMap(start ->
              all.stream()
                  .filter(each -> each.aspect == aspect)
                  .map(each -> Stream.concat(start.stream(), Stream.of(each)).toList()));
    }
    return cases.toList();
  }
}
