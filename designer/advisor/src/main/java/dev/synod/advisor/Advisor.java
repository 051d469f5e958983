package dev.synod.advisor;

import dev.synod.advisor.DeploymentSelection.SelectedDeployment;
import dev.synod.advisor.PlacementSearch.ClassOptions;
import dev.synod.advisor.engine.EngineCatalogue;
import dev.synod.advisor.transaction.Decision;
import dev.synod.advisor.transaction.Transactions;
import dev.synod.design.architecture.ClassDesign;
import dev.synod.design.architecture.Deployment;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Assumption;
import dev.synod.design.architecture.Design.Conflict;
import dev.synod.design.architecture.Design.Header;
import dev.synod.design.architecture.Design.Input;
import dev.synod.design.architecture.Design.Status;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.architecture.Environment;
import dev.synod.design.architecture.Totals;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Requirements.Budget;
import dev.synod.design.requirements.Requirements.Engines;
import dev.synod.design.requirements.Requirements.Growth;
import dev.synod.design.requirements.Requirements.NodeOverride;
import dev.synod.design.requirements.Requirements.Nodes;
import dev.synod.design.requirements.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes a design from requirements. */
public final class Advisor {

  private final Requirements requirements;
  private final Progress progress;
  private final long sensitivityWork;
  private final List<Undecided> undecided = new ArrayList<>();
  private final List<Conflict> conflicts = new ArrayList<>();
  private final List<Assumption> assumptions = new ArrayList<>();

  private Advisor(Requirements requirements, Progress progress, long sensitivityWork) {
    this.requirements = requirements;
    this.progress = progress;
    this.sensitivityWork = sensitivityWork;
  }

  /**
   * Returns the design for requirements. Equal arguments give equal designs.
   *
   * @param toolVersion the version of Synod, which the design names
   */
  public static Design advise(Requirements requirements, String toolVersion) {
    return advise(requirements, toolVersion, (what, done, of) -> {});
  }

  /** The same, with progress reports. */
  public static Design advise(Requirements requirements, String toolVersion, Progress progress) {
    return advise(requirements, toolVersion, progress, Sensitivity.MOST_WORK);
  }

  /**
   * @param sensitivityWork how much may be spent on trying other values of assumed numbers
   */
  static Design advise(
      Requirements requirements, String toolVersion, Progress progress, long sensitivityWork) {
    return new Advisor(requirements, progress, sensitivityWork).design(toolVersion);
  }

  /**
   * Returns an error message for the first unknown engine or type of machine in the requirements;
   * null if all are known.
   */
  public static @Nullable String unknownName(Requirements requirements) {
    Engines engines = requirements.engines();
    Nodes nodes = requirements.nodes();
    List<NodeOverride> overrides = nodes == null ? List.of() : nodes.overrides();
    return Stream.of(
            unknownEngine("engines.have", engines == null ? List.of() : engines.have()),
            unknownEngine("engines.avoid", engines == null ? List.of() : engines.avoid()),
            unknownEngine(
                "nodes.overrides.engine",
                overrides.stream().map(NodeOverride::engine).filter(Objects::nonNull).toList()),
            MachineOffers.unknownType(requirements))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable String unknownEngine(String key, List<String> names) {
    return names.stream()
        .filter(name -> EngineCatalogue.named(name).isEmpty())
        .findFirst()
        .map(name ->
            "%s: found \"%s\", expected %s".formatted(key, name, EngineCatalogue.suggest(name)))
        .orElse(null);
  }

  private Design design(String toolVersion) {
    Environment environment = new EnvironmentDefaults(requirements).usual();
    Infrastructure infrastructure = Infrastructure.of(requirements, environment);
    DesignChoice choice =
        withinBudget(infrastructure, DesignChoice.of(requirements, infrastructure, progress));
    conflicts.addAll(choice.conflicts());
    undecided.addAll(choice.undecided());
    undecided.addAll(BesideTheDatabase.uses(requirements));
    ClassDesignWriter designs =
        new ClassDesignWriter(
            requirements,
            infrastructure,
            choice.search().placements(),
            ClassDesignWriter.criterion(choice.search().goals()));
    List<ClassDesign> classes = new ArrayList<>();
    for (int index = 0; index < choice.dataClasses().size(); index++) {
      ClassOptions dataClass = choice.dataClasses().get(index);
      progress.progressed(
          "predicting " + dataClass.needs().data().id(), index, choice.dataClasses().size());
      SelectedDeployment selected = choice.holding(index);
      ClassDesign design =
          designs.of(dataClass, selected.option(index), selected, choice.predictions().get(index));
      classes.add(design);
      assumptions.addAll(Assumptions.of(dataClass, selected.option(index)));
    }
    DeploymentWriter writer =
        new DeploymentWriter(
            infrastructure, choice.search(), choice.dataClasses(), choice.selected());
    List<Deployment> deployments = writer.all(progress);
    assume(choice);
    assumptions.addAll(Assumptions.notKept(requirements, deployments));
    return new Design(
        Design.API_VERSION,
        header(toolVersion),
        inputs(),
        environment,
        classes,
        undecided,
        conflicts,
        assumptions,
        HandoffConditions.of(requirements, classes, deployments, environment),
        deployments,
        transactions(classes, deployments, writer),
        totals(infrastructure, choice, deployments));
  }

  private @Nullable Totals totals(
      Infrastructure infrastructure, DesignChoice choice, List<Deployment> deployments) {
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

  private void assume(DesignChoice choice) {
    assumptions.addAll(
        Assumptions.extraCosts(
            choice.selected().stream().map(each -> each.candidate().engine()).toList()));
    assumptions.addAll(Assumptions.provisioned(choice.selected()));
    assumptions.addAll(0, Assumptions.general(requirements));
    Sensitivity sensitivity = new Sensitivity(requirements, choice, sensitivityWork);
    List<AssumedNumber> numbers = AssumedNumbers.of(requirements);
    for (int index = 0; index < numbers.size(); index++) {
      progress.progressed("trying assumptions", index, numbers.size());
      AssumedNumber each = numbers.get(index);
      assumptions.add(each.assumption(sensitivity.of(each)));
    }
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

  private DesignChoice withinBudget(Infrastructure infrastructure, DesignChoice choice) {
    Budget budget = requirements.budget();
    if (budget == null) {
      return choice;
    }
    BudgetSearch.Found found =
        new BudgetSearch(requirements, infrastructure, budget.costPerMonth()).instead(choice);
    if (found.conflict() != null) {
      conflicts.add(found.conflict());
    }
    return found.choice();
  }

  private List<Input> inputs() {
    return requirements.inputs().stream()
        .map(input -> new Input(input.file(), input.sha256()))
        .toList();
  }

  private Header header(String toolVersion) {
    Status status =
        !conflicts.isEmpty()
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
