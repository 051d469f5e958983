package dev.synod.report.design;

import dev.synod.core.evidence.Evidence;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Page;
import java.util.ArrayList;
import java.util.List;

/** The sections of a design. */
public final class DesignSections {

  private final Design design;
  private final SimulationResults simulation;

  /**
   * Sections.
   *
   * @param evidence simulation results of the data classes; empty without a simulation
   */
  public DesignSections(Design design, List<Evidence> evidence) {
    this.design = design;
    this.simulation = new SimulationResults(evidence);
  }

  /** The title, the summary sentence and the simulation result. */
  public List<Markup> top() {
    return List.of(
        Element.of("h1", design.design().system()),
        Element.of("p", DesignSummary.of(design).answer()).as("lead"),
        Element.of("p", simulation.sentence(design)));
  }

  /** The overview. */
  public Page.Section overview() {
    return Overview.of(design, simulation);
  }

  /** The data classes, transactions, open points and assumptions. */
  public List<Page.Section> details() {
    List<Page.Section> sections = new ArrayList<>();
    if (!design.classes().isEmpty()) {
      sections.add(ClassSections.of(design, simulation));
    }
    if (!design.deployments().isEmpty()) {
      sections.add(RehearsalParts.section());
    }
    if (!design.transactions().isEmpty()) {
      sections.add(TransactionsSection.of(design.transactions()));
    }
    if (!design.undecided().isEmpty()) {
      sections.add(OpenPoints.undecided(design.undecided()));
    }
    List<Assumption> decisive =
        design.assumptions().stream().filter(Assumption::isDecisive).toList();
    if (!decisive.isEmpty()) {
      sections.add(OpenPoints.assumptions(decisive));
    }
    if (!design.handoffs().isEmpty()) {
      sections.add(OpenPoints.handoffs(design.handoffs()));
    }
    return sections;
  }

  /** Folded details about engines, environment, inputs and versions. */
  public List<Markup> reference() {
    List<Markup> folds = new ArrayList<>();
    design.deployments().forEach(each -> folds.add(EngineDetails.of(each)));
    if (design.totals() != null) {
      folds.add(CostTable.of(design, design.totals()));
    }
    folds.addAll(EnvironmentDetails.of(design));
    return folds;
  }
}
