package dev.synod.deployment;

import dev.synod.deployment.application.ApplicationFiles;
import dev.synod.deployment.cache.CacheFiles;
import dev.synod.deployment.database.EngineFiles;
import dev.synod.deployment.database.EngineSettings;
import dev.synod.deployment.database.Line;
import dev.synod.deployment.engine.EngineFamily;
import dev.synod.deployment.events.TopicTrace;
import dev.synod.deployment.services.ServiceFiles;
import dev.synod.deployment.table.StoredClass;
import dev.synod.deployment.template.BuildFile;
import dev.synod.deployment.topology.Cluster;
import dev.synod.deployment.trace.Citations;
import dev.synod.deployment.trace.DataRules;
import dev.synod.deployment.trace.ServiceLevels;
import dev.synod.design.architecture.Component;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.Design.Subject;
import dev.synod.design.architecture.Implementation;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import dev.synod.design.architecture.WriteLoss;
import dev.synod.design.requirements.Requirements;
import dev.synod.design.requirements.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds a design against the files that are generated for it. The advisor decides from a catalogue
 * of what engines can do; this finds, for each requirement, the lines that in fact do it.
 */
public final class Implementations {

  private final Design design;
  private final Requirements requirements;
  private final List<BuildFile> files;
  private final List<Cluster> clusters;

  private Implementations(Design design, Requirements requirements, List<BuildFile> files) {
    this.design = design;
    this.requirements = requirements;
    this.files = files;
    this.clusters = Cluster.of(design, requirements);
  }

  /**
   * Returns the design with what implements each requirement. A requirement is unmet if neither the
   * files nor the application can meet it.
   *
   * @param files what {@link BuildFiles#of} returns for the design
   */
  public static Design traced(Design design, Requirements required, List<BuildFile> files) {
    Requirements requirements = design.appliedTo(required);
    return design.withImplementation(
        new Implementations(design, requirements, files).all(), requirements::asWritten);
  }

  private List<Implementation> all() {
    List<Implementation> all = new ArrayList<>();
    for (Cluster cluster : clusters) {
      EngineFamily family = Engines.family(cluster);
      EngineFiles engine = family.files(cluster, design);
      EngineSettings settings = family.settings(cluster);
      for (StoredClass stored : cluster.classes()) {
        Citations cite = new Citations(files, Subject.DATA_CLASS, stored.data().id());
        WriteLoss loss = WriteLoss.of(design, stored.design()).orElse(null);
        List<Component> parts = design.componentsOf(stored.data().id());
        all.addAll(new DataRules(cluster, engine, settings, stored, cite, parts, loss).all());
        all.addAll(new ServiceLevels(cluster, settings, stored, cite).all());
      }
    }
    all.addAll(TopicTrace.of(design, clusters, BuildFiles.relays(design, clusters), files));
    design.transactions().forEach(each -> transaction(each).ifPresent(all::add));
    new CacheFiles(design).trace(all, files);
    all.addAll(
        ServiceFiles.trace(design, requirements, BuildFiles.spring(design, clusters), files));
    // A subject with a refused limit has only the nearest design, which promises nothing.
    all.removeIf(each ->
        design.refusals().stream()
            .anyMatch(conflict ->
                conflict.subject() == each.subject() && conflict.id().equals(each.id())));
    // The design meets a weaker requirement instead of one that is undecided.
    all.removeIf(each ->
        design.undecided().stream()
            .anyMatch(open ->
                open.usualAnswer() != null
                    && (each.id() + "." + each.requirement() + ".").startsWith(open.id() + ".")));
    return all;
  }

  private Optional<Implementation> transaction(TransactionDesign transaction) {
    String key = "atomicity";
    Citations cite = new Citations(files, Subject.TRANSACTION, transaction.id());
    return switch (transaction.pattern()) {
      case INDEPENDENT -> Optional.empty();
      case SAGA ->
          Optional.of(cite.files(key, "A saga with compensations.", List.of(saga(transaction))));
      case LOCAL -> Optional.of(local(transaction, cite));
      case TWO_PHASE_COMMIT ->
          Optional.of(
              cite.application(
                  key,
                  "Run the steps with `TwoPhaseCommit`, and run its recovery. Lock each row that a"
                      + " step reads (`FOR UPDATE`), in the order of the keys and with a lock"
                      + " timeout, because no isolation level spans databases. Any other read that"
                      + " must see all or nothing locks its rows in that order too, until it has"
                      + " read the last. On PostgreSQL, add `max_prepared_transactions`, with the"
                      + " value of `max_connections`, to the settings of all nodes."));
      case ESCROW ->
          Optional.of(
              cite.application(
                  key, "Give each region a share of the quantity, and rebalance the shares."));
    };
  }

  private Line saga(TransactionDesign transaction) {
    List<TransactionDesign> sagas =
        design.transactions().stream().filter(each -> each.pattern() == Pattern.SAGA).toList();
    BuildFile file = ApplicationFiles.sagas(design).get(sagas.indexOf(transaction));
    return new Line(file.path(), "final class ", "");
  }

  private Implementation local(TransactionDesign transaction, Citations cite) {
    String first = transaction.steps().getFirst().subject();
    return clusters.stream()
        .filter(cluster -> cluster.deployment().classes().contains(first))
        .flatMap(cluster ->
            Engines.family(cluster).settings(cluster).singleRequest(transaction).stream())
        .map(line ->
            cite.files("atomicity", "A single request that contains all steps.", List.of(line)))
        .findFirst()
        .orElseGet(() ->
            cite.application(
                "atomicity",
                "Run the steps in one database transaction%s. Roll back if a step affects no rows."
                        .formatted(isolation(transaction))
                    + shardAssumption(first)));
  }

  /** The requirements do not say whether a read and a write of one table are for the same row. */
  private String shardAssumption(String dataClass) {
    return design.deploymentOf(dataClass).filter(each -> each.copies() > 1).isPresent()
        ? " Its rows are assumed to share one value of the shard key; reject a call in which they"
            + " do not."
        : "";
  }

  /** No generated statement sets an isolation level, and most engines default to a weaker one. */
  private String isolation(TransactionDesign designed) {
    Transaction asked =
        requirements.transactions().stream()
            .filter(each -> each.id().equals(designed.id()))
            .findFirst()
            .orElseThrow();
    return switch (asked.isolation()) {
      case NONE -> "";
      case SNAPSHOT -> " with snapshot isolation or stronger, and retry it after a conflict";
      case SERIALIZABLE -> " at isolation level SERIALIZABLE, and retry it after a conflict";
    };
  }
}
