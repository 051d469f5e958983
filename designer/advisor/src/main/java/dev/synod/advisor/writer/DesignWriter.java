package dev.synod.advisor.writer;

import dev.synod.advisor.assumption.Assumptions;
import dev.synod.advisor.candidate.ClassOptions;
import dev.synod.advisor.choice.DesignChoice;
import dev.synod.advisor.infrastructure.Infrastructure;
import dev.synod.advisor.search.Progress;
import dev.synod.advisor.search.SelectedDeployment;
import dev.synod.advisor.transaction.Decision;
import dev.synod.advisor.transaction.Transactions;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Header;
import dev.synod.design.architecture.Design.Input;
import dev.synod.design.architecture.Design.Status;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.architecture.Environment;
import dev.synod.design.architecture.Totals;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Requirements.Growth;
import dev.synod.design.requirements.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the design for the chosen deployments. */
public final class DesignWriter {

  private final Requirements requirements;
  private final DesignChoice choice;
  private final Progress progress;
  private final List<Undecided> undecided = new ArrayList<>();

  public DesignWriter(Requirements requirements, DesignChoice choice, Progress progress) {
    this.requirements = requirements;
    this.choice = choice;
    this.progress = progress;
  }

  /**
   * The design. Call it once.
   *
   * @param toolVersion the version of Synod, which the design names
   * @param sensitivityWork how much may be spent on trying other values of assumed numbers
   */
  public Design write(String toolVersion, long sensitivityWork) {
    undecided.addAll(choice.undecided());
    undecided.addAll(BesideTheDatabase.uses(requirements));
    Environment environment = choice.search().infrastructure().environment();
    List<ClassDesign> classes = classes();
    DeploymentWriter writer = new DeploymentWriter(choice);
    List<Deployment> deployments = writer.all(progress);
    // Before the header, whose status depends on the transactions that stay undecided.
    List<TransactionDesign> transactions = transactions(classes, deployments, writer);
    return new Design(
        Design.API_VERSION,
        header(toolVersion),
        inputs(),
        environment,
        classes,
        undecided,
        choice.conflicts(),
        Assumptions.of(requirements, choice, deployments, progress, sensitivityWork),
        HandoffConditions.of(requirements, classes, deployments, environment),
        deployments,
        transactions,
        totals(deployments));
  }

  private List<ClassDesign> classes() {
    ClassDesignWriter writer = new ClassDesignWriter(requirements, choice);
    List<ClassDesign> classes = new ArrayList<>();
    for (ClassOptions dataClass : choice.dataClasses()) {
      progress.progressed(
          "predicting " + dataClass.needs().data().id(),
          classes.size(),
          choice.dataClasses().size());
      classes.add(writer.of(classes.size()));
    }
    return classes;
  }

  private @Nullable Totals totals(List<Deployment> deployments) {
    Infrastructure infrastructure = choice.search().infrastructure();
    Bill bill = new Bill(infrastructure, choice.dataClasses());
    Growth growth = requirements.growth();
    List<Totals.Growth> steps = new ArrayList<>();
    for (int index = 0; index < deployments.size(); index++) {
      SelectedDeployment selected = choice.selected().get(index);
      bill.add(selected, deployments.get(index));
      if (growth != null) {
        steps.addAll(
            new GrowthSteps(infrastructure, growth).of(selected, deployments.get(index).id()));
      }
    }
    return deployments.isEmpty() ? null : bill.totals(steps);
  }

  private List<TransactionDesign> transactions(
      List<ClassDesign> classes, List<Deployment> deployments, DeploymentWriter writer) {
    List<TransactionDesign> designs = new ArrayList<>();
    for (Transaction transaction : requirements.transactions()) {
      switch (Transactions.of(transaction, requirements, classes, deployments, writer::ability)) {
        case Decision.Decided(TransactionDesign design) -> designs.add(design);
        case Decision.Undecided(String id, List<String> missing) ->
            undecided.add(new Undecided(Design.Subject.TRANSACTION, id, String.join(" ", missing)));
      }
    }
    return designs;
  }

  private List<Input> inputs() {
    return requirements.inputs().stream()
        .map(input -> new Input(input.file(), input.sha256()))
        .toList();
  }

  private Header header(String toolVersion) {
    Status status =
        !choice.conflicts().isEmpty()
            ? Status.INFEASIBLE
            : undecided.isEmpty() ? Status.FEASIBLE : Status.PARTIAL;
    return new Header(
        requirements.system().name(),
        status,
        requirements.inputs().getFirst().sha256(),
        toolVersion,
        requirements.system().seed());
  }
}
