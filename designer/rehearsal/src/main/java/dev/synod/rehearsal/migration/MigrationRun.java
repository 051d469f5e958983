package dev.synod.rehearsal.migration;

import dev.synod.core.topology.Place;
import dev.synod.rehearsal.DesignedSystem;
import dev.synod.rehearsal.StepException;
import dev.synod.rehearsal.Waiting;
import dev.synod.rehearsal.machine.Machine;
import dev.synod.rehearsal.machine.Machine.Typed;
import dev.synod.rehearsal.machine.MachineRoom;
import dev.synod.rehearsal.migration.MigrationResult.StepResult;
import dev.synod.rehearsal.migration.PlannedMove.Block;
import dev.synod.rehearsal.migration.PlannedMove.Step;
import dev.synod.rehearsal.probe.ClientCommand;
import dev.synod.rehearsal.probe.PostgresqlSchema;
import dev.synod.rehearsal.probe.SqlSession;
import dev.synod.rehearsal.probe.WriteProbe;
import dev.synod.rehearsal.probe.Writes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the commands and checks of a plan in order, as an operator would. */
final class MigrationRun {

  private static final String OLD = MigrationRehearsal.OLD;
  private static final Duration COMMAND = Duration.ofMinutes(3);
  private static final Duration CHECK = Duration.ofSeconds(90);
  private static final Duration STEADY = Duration.ofSeconds(2);

  /** The plan's name for the application, which a step deploys with the new servers' addresses. */
  private static final String APPLICATION = "service";

  private final MigrationRehearsal plan;
  private final MachineRoom room;
  private final Consumer<String> progress;
  private final PlannedMove move;
  private final List<String> servers;
  private final Place zone;
  private final WriteProbe probe;

  MigrationRun(MigrationRehearsal plan, MachineRoom room, Consumer<String> progress) {
    this.plan = plan;
    this.room = room;
    this.progress = progress;
    move = plan.move();
    servers =
        plan.nodes().stream()
            .filter(MigrationRehearsal.Node::keepsData)
            .map(MigrationRehearsal.Node::name)
            .toList();
    zone = room.machine(OLD).place();
    probe = new WriteProbe(SqlSession.postgresql(plan.database(), room.visit(zone)));
  }

  MigrationResult run(Path build, Path logs) {
    progress.accept("loading the schema into the old server");
    startOldServer();
    progress.accept("installing the design");
    try {
      new DesignedSystem(room, plan.runbook(), build, text -> {}).setUp();
    } catch (StepException failed) {
      return incomplete(List.of(new StepResult("Installation", failed.getMessage())));
    }
    try (probe;
        ClientCommand client = startClient(logs)) {
      probe.add(OLD);
      probe.awaitWrites();
      long startNanos = System.nanoTime();
      List<StepResult> steps = new ArrayList<>();
      for (Step step : move.steps()) {
        progress.accept(step.title());
        Optional<String> problem = execute(step).or(() -> check(step));
        steps.add(new StepResult(step.title(), problem.orElse(null)));
        if (problem.isPresent() && !step.isPreflight()) {
          return incomplete(steps);
        }
      }
      return complete(steps, startNanos, client);
    }
  }

  private void startOldServer() {
    Machine old = room.machine(OLD);
    old.start();
    old.require(
        "start PostgreSQL",
        """
        cd /etc/postgresql/*/main
        echo "listen_addresses = '*'" > conf.d/rehearsal.conf
        echo 'host all,replication all all trust' >> pg_hba.conf
        systemctl restart postgresql
        until pg_isready -q; do sleep 0.2; done
        """);
    PostgresqlSchema.load(old, plan.database(), plan.schema());
  }

  private @Nullable ClientCommand startClient(Path logs) {
    String command = plan.client();
    Map<String, String> environment =
        ClientCommand.postgresqlEnvironment(String.join(",", servers), plan.database());
    return command == null
        ? null
        : ClientCommand.start(room, zone, command, environment, logs.resolve("client.log"));
  }

  /** Returns the output of the first command that fails. */
  private Optional<String> execute(Step step) {
    for (Block block : step.commands()) {
      for (String node : block.on()) {
        if (node.equals(APPLICATION)) {
          servers.stream().skip(1).forEach(probe::add);
          continue;
        }
        Typed typed = type(node, block);
        if (!typed.succeeded()) {
          return Optional.of(output(typed));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the output of the step's check, unless it becomes the expected one in time. */
  private Optional<String> check(Step step) {
    List<Typed> answers = new ArrayList<>();
    boolean passed =
        Waiting.until(
            step.isPreflight() ? Duration.ZERO : CHECK,
            () -> {
              answers.add(type(step.check().on().getFirst(), step.check()));
              return step.expects(answers.getLast());
            });
    return passed ? Optional.empty() : Optional.of(output(answers.getLast()));
  }

  private static String output(Typed typed) {
    return typed.timedOut() ? "the commands timed out" : typed.output().strip();
  }

  private Typed type(String node, Block block) {
    // An operator types this password at a prompt. Other commands must use the plan's own.
    String password =
        block.text().contains("user=${user") ? "export PGPASSWORD=" + SqlSession.USER : "";
    String commands =
        String.join("\n", "user=" + SqlSession.USER, move.shellOf(node), password, block.text());
    return room.machine(node).type(commands, COMMAND);
  }

  private MigrationResult complete(
      List<StepResult> steps, long startNanos, @Nullable ClientCommand client) {
    boolean hasMoved =
        Waiting.until(
            CHECK,
            () -> {
              Set<String> writable = probe.writableNodes(STEADY);
              return writable.size() == 1 && !writable.contains(OLD);
            });
    if (!hasMoved) {
      steps.add(
          new StepResult("Write to the new primary", "writes did not move to one new server"));
      return incomplete(steps);
    }
    Writes writes = probe.writes();
    return new MigrationResult(
        steps,
        true,
        Math.round(writes.longestPause(startNanos, System.nanoTime()).toMillis() / 100.0) / 10.0,
        writes.all().size(),
        probe.lost(writes, writes.all().getLast().node()),
        client == null ? null : client.finish(),
        plan.caveats());
  }

  private MigrationResult incomplete(List<StepResult> steps) {
    return new MigrationResult(
        steps, false, 0, probe.writes().all().size(), null, null, plan.caveats());
  }
}
