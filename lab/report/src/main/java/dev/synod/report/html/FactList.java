package dev.synod.report.html;

import java.util.ArrayList;
import java.util.List;

/** A list of facts with their names. */
public final class FactList {

  private final List<Markup> facts = new ArrayList<>();

  /** Adds a fact. */
  public FactList add(String name, Markup fact) {
    facts.add(Element.of("div", Element.of("dt", name), Element.of("dd", fact)));
    return this;
  }

  /** Adds a fact. */
  public FactList add(String name, String fact) {
    return add(name, Markup.text(fact));
  }

  /** The list as an element. */
  public Element drawn() {
    return Element.of("dl", facts).as("facts");
  }
}
