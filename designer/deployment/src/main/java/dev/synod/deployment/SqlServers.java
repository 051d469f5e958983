package dev.synod.deployment;

import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.deployment.EngineFiles.Call;
import dev.synod.design.architecture.OperationDesign.AnsweredBy;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What engines with SQL have in common whose primary takes all writes. */
record SqlServers(Cluster cluster, Dialect dialect) {

  String database() {
    return Escape.host(cluster.system());
  }

  Call call(StoredClass stored, Operation operation) {
    SqlCalls.Statement statement = new SqlCalls(dialect).of(stored.table(), operation);
    boolean near =
        !operation.kind().writes() && stored.answeredBy(operation) == AnsweredBy.NEAREST_COPY;
    return new Call(
        "sql",
        statement.sql(),
        near ? "on any server, which may be behind" : "on the primary",
        statement.refusal());
  }

  @Nullable String scan(StoredClass stored) {
    return new SqlCalls(dialect).scan(stored.table(), stored.data());
  }

  String keeps(Table table, TableConstraint constraint) {
    return SqlInvariants.of(cluster, true).keeps(table, constraint);
  }

  /**
   * Copies the data by {@code back-up.sh}.
   *
   * @param log what becomes of the log of changes, as a sentence
   */
  List<Step> backUp(String log) {
    return List.of(
        Step.at(
            Step.HERE,
            "Copy the data and the log since then to this computer, into `backup/%s`:"
                .formatted(cluster.name()),
            "sh %s/back-up.sh".formatted(cluster.name())),
        Step.note(
            """
            Let `cron` do that each night, and `sh %s/back-up.sh log` every five minutes: it \
            copies the log only. %s Delete old folders in `backup/%1$s`.\
            """
                .formatted(cluster.name(), log)));
  }

  /** The first step of a restore: what the log has not brought to the backup yet, is not in it. */
  Step copyLastChanges() {
    return Step.note(
        """
        If these servers still have the data, first copy the last changes, by \
        `sh %s/back-up.sh log`: no moment after the last copy can be restored.\
        """
            .formatted(cluster.name()));
  }

  /** The last step where a server has got its data from elsewhere. */
  Step backUpAgain() {
    return Step.at(
        Step.HERE,
        "Make a full backup: copies of the log do not go on from those of before.",
        "sh %s/back-up.sh".formatted(cluster.name()));
  }

  /** The first steps with a new machine: there has to be a primary that it can follow. */
  static List<Step> beforeReplacement(String takeOver) {
    return List.of(
        Step.copyFiles(),
        Step.at(
            Step.LEFT, "On any server that is left, make sure that there is a primary:", takeOver));
  }

  /** The checks of a single server. */
  static List<String> checksOfOne() {
    return List.of(
        "Insert a row, then `kill -9` the server's processes: it starts again, and the row is"
            + " there.",
        "Restore the last backup on another machine. There is no second copy: writes after the last"
            + " copy of the log are lost with the disk.");
  }
}
