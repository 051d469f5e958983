package dev.synod.cli.prove;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.TimeLimit;
import dev.synod.core.guarantee.Guarantee;
import dev.synod.core.protocol.Family;
import dev.synod.core.protocol.Lies;
import dev.synod.prover.campaign.Shard;
import dev.synod.prover.proof.ReplayOptions;
import dev.synod.prover.scenario.AlternatingScenario;
import dev.synod.prover.scenario.Scenario;
import dev.synod.prover.scenario.Settings;
import dev.synod.prover.scenario.SwarmScenario;
import dev.synod.simulator.fault.FaultKind;
import dev.synod.simulator.fault.FaultMix;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of {@code prove} that say what to run, and which of them exclude each other. */
public final class ProveOptions {

  private static final int DEFAULT_NODES = 5;
  private static final int MAX_WORKERS = 1_024;
  private static final long MAX_SECONDS = 1_000_000;
  private static final long DEFAULT_SECONDS = 60;

  /** Shards and continued campaigns need a number of seeds that is the same in each call. */
  private static final long SHARED_SEEDS = 1_000;

  /** No campaign runs this many seeds in a millisecond, so a later one repeats none of them. */
  private static final long SEEDS_PER_MILLISECOND = 1_000;

  private final long seedOfCurrentTime = System.currentTimeMillis() * SEEDS_PER_MILLISECOND;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--nodes",
      paramLabel = "COUNT",
      description =
          "Initial number of voting nodes (default: 5). By default, odd seeds use the"
              + " smallest fault-tolerant cluster instead, except for raft and paxos or with"
              + " --set or --jar.")
  @Nullable Integer nodes;

  @Option(
      names = "--set",
      paramLabel = "OPTION=VALUE",
      description = "Set a protocol option (repeatable). Pass an unknown name to list the options.")
  @Nullable Map<String, String> set;

  @Option(
      names = "--guarantee",
      paramLabel = "NAME",
      description =
          "Consistency level to request and check, such as linearizable or causal"
              + " (default: every level that the protocol guarantees).")
  @Nullable String level;

  @Option(
      names = "--seeds",
      paramLabel = "COUNT",
      description =
          "Number of seeds; each seed is one simulated run (default: as many as fit in"
              + " --time-limit; 1000 with --shard or --results; 40 per data class for a"
              + " design).")
  @Nullable Long seeds;

  @Option(
      names = TimeLimit.OPTION,
      paramLabel = "DURATION",
      converter = TimeLimit.Parser.class,
      description = "Time limit (default: 1m; unlimited with --seeds, --shard or --results).")
  @Nullable TimeLimit timeLimit;

  @Option(
      names = "--jar",
      paramLabel = "FILE",
      description =
          "JAR file that contains your own protocol, named by TARGET. Repeat for its"
              + " dependencies.")
  @Nullable List<Path> jars;

  @Option(
      names = "--first-seed",
      paramLabel = "SEED",
      description = "First seed (default: 0, or the seed recorded in the design).")
  @Nullable Long firstSeed;

  @Option(
      names = "--new-seeds",
      description =
          "Derive the first seed from the current time, so that no earlier seed is repeated.")
  boolean newSeeds;

  @Option(
      names = "--seed",
      paramLabel = "SEED",
      description = "Run a single seed. If it violates a guarantee, shrink its fault schedule.")
  @Nullable Long seed;

  @Option(
      names = "--keep",
      paramLabel = "POSITIONS",
      description =
          "With --seed: indexes of the faults to inject, such as 0,3,7, or none"
              + " (default: all).")
  @Nullable String keep;

  @Option(
      names = "--random-stream",
      paramLabel = "NUMBER",
      description =
          "With --seed: alternate random stream for delays, timers and clients (default: 0).")
  @Nullable Long chance;

  @Option(
      names = "--store",
      paramLabel = "KIND",
      description =
          "Simulated store: linearizable (default), single (one node), async (failover"
              + " loses acknowledged writes) or sync (a synchronous standby that is sometimes"
              + " unavailable).")
  @Nullable String store;

  @Option(
      names = "--faults",
      paramLabel = "MIX",
      description =
          "Fault types to inject, each with an optional percentage, such as"
              + " partition,crash=80,pause; or all (default) or none. A design gets the"
              + " faults that it claims to survive, and accepts only none, together with"
              + " --seed.")
  @Nullable String faults;

  @Option(names = "--class", paramLabel = "ID", description = "Simulate only this data class.")
  @Nullable String dataClass;

  @Option(
      names = "--services-only",
      description = "Simulate only the services, under overload and their incidents.")
  boolean servicesOnly;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description = "Run only shard I of N of the seeds.")
  @Nullable String shard;

  @Option(
      names = "--results",
      paramLabel = "FILE",
      description = "Save the results to this file, and resume from it if it exists.")
  @Nullable Path results;

  @Option(
      names = "--merge",
      arity = "1..*",
      paramLabel = "FILE",
      description = "Merge the results files of all shards instead of running seeds.")
  @Nullable List<Path> merge;

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description =
          "With --seeds: compare with the JSON output of an earlier run of the same"
              + " seeds. A significant increase in elections, takeovers or parked sagas is a"
              + " violation.")
  @Nullable Path baseline;

  @Option(names = "--mutations", description = "Run all mutants and report the mutation score.")
  boolean mutations;

  @Option(
      names = "--mutant",
      paramLabel = "ID",
      description =
          "Run with this mutant (a deliberately injected bug). Pass an unknown ID to"
              + " list the mutants.")
  @Nullable String mutant;

  @Option(
      names = "--mutant-timeout",
      paramLabel = "DURATION",
      converter = TimeLimit.Parser.class,
      description = "With --mutations: CPU time limit per mutant (default: 5m).")
  @Nullable TimeLimit mutantTimeout;

  /** Checks the options for a design. */
  void requireForDesign() {
    if (servicesOnly) {
      refuse("--class --seed --seeds", "--services-only");
    }
    refuse(
        "--store --time-limit --mutations --mutant --mutant-timeout --shard --results"
            + " --merge --nodes --set --guarantee --baseline --new-seeds",
        "a design");
    if (faults != null && !(seed != null && faults.equals("none"))) {
      throw new BadInputException(
          "--faults: found "
              + faults
              + ", but a design accepts only --faults none, together with --seed");
    }
    requireForRuns();
  }

  /** Checks the options for all built-in protocols and patterns together. */
  void requireForAll() {
    refuse(
        "--class --services-only --nodes --set --guarantee --faults --seed --keep --random-stream"
            + " --store --shard --results --merge --baseline --mutations --mutant --mutant-timeout",
        AllTargets.NAME);
    requireForRuns();
  }

  /** Checks the options for a protocol. */
  void requireForProtocol(Family protocol) {
    refuse("--class --services-only --store", protocol.name());
    if (jars != null) {
      refuse("--mutations --mutant", "--jar");
    }
    BadInputException.requireRange("--nodes", nodesOrUsual(), 1, SwarmScenario.MAXIMUM_NODES);
    requireSettings(protocol);
    requireLiars(protocol);
    level();
    if (mutations) {
      refuseRuns("--mutations");
      refuse("--merge", "--mutations");
      if (mutantTimeout != null) {
        mutantTimeout.requireRange("--mutant-timeout", 1, MAX_SECONDS);
      }
      return;
    }
    if (mutantTimeout != null) {
      throw new BadInputException("--mutant-timeout needs --mutations");
    }
    if (merge != null) {
      refuseRuns("--merge");
    } else {
      requireForRuns();
    }
  }

  /** Checks that Byzantine faults that are named can take effect. */
  private void requireLiars(Family protocol) {
    boolean asked = faults != null && !mix().equals(FaultMix.all());
    if (!asked || mix().percent().keySet().stream().noneMatch(FaultKind::isLie)) {
      return;
    }
    Lies lies =
        protocol.configure(SwarmScenario.any(nodesOrUsual()), Family.Choices.DEFAULT).lies();
    if (lies == null || lies.tolerated() == 0) {
      throw new BadInputException(
          ("--faults: %s includes Byzantine faults, which %s with %d nodes does not tolerate."
                  + " Use pbft with at least 4 nodes.")
              .formatted(faults, protocol.name(), nodesOrUsual()));
    }
  }

  /** Checks the options for a pattern. */
  void requireForPattern(String pattern) {
    refuse(
        "--class --services-only --nodes --set --guarantee --faults --keep --random-stream --shard"
            + " --results --merge --mutations --mutant-timeout",
        pattern);
    if (pattern.equals("calls") || pattern.equals("outbox")) {
      refuse("--store", pattern);
    }
    requireForRuns();
  }

  private void refuseRuns(String with) {
    refuse(
        "--seed --seeds --time-limit --first-seed --keep --random-stream --shard"
            + " --results --baseline --new-seeds",
        with);
  }

  private void requireForRuns() {
    if (newSeeds) {
      refuse("--seed --first-seed --shard --results --baseline", "--new-seeds");
    }
    if (seed != null) {
      refuse("--seeds --time-limit --first-seed --shard --results", "--seed");
    } else if (keep != null) {
      throw new BadInputException("--keep needs --seed");
    } else if (chance != null) {
      throw new BadInputException("--random-stream needs --seed");
    }
    if (baseline != null && (seeds == null || timeLimit != null || shard != null)) {
      throw new BadInputException("--baseline needs --seeds, without --time-limit and --shard");
    }
    requireCount("--seeds", seeds == null ? 1 : seeds);
    if (timeLimit != null) {
      timeLimit.requireRange(TimeLimit.OPTION, 1, MAX_SECONDS);
    }
  }

  /** How long a campaign that begins now runs. */
  RunLength length() {
    boolean counted = seeds != null || shard != null || results != null;
    long usualSeeds = counted ? SHARED_SEEDS : RunLength.UNLIMITED;
    long usualSeconds = counted ? RunLength.UNLIMITED : DEFAULT_SECONDS;
    return new RunLength(
        seeds == null ? usualSeeds : seeds,
        timeLimit == null ? usualSeconds : timeLimit.seconds(),
        System::nanoTime);
  }

  /** Refuses the first of some options, separated by spaces, that is given. */
  private void refuse(String options, String with) {
    for (String option : options.split(" ", -1)) {
      Object given = spec.findOption(option).getValue();
      if (given != null && !given.equals(false)) {
        throw new BadInputException(option + " cannot be used with " + with);
      }
    }
  }

  /** Checks the number of parallel runs. */
  public static void requireWorkers(int workers) {
    BadInputException.requireRange("--workers", workers, 1, MAX_WORKERS);
  }

  /** Checks that a number is positive. */
  public static void requireCount(String option, long count) {
    if (count < 1) {
      throw new BadInputException(option + ": found " + count + ", expected at least 1");
    }
  }

  /** The variation of the seed's run. */
  ReplayOptions variation() {
    if (chance != null && chance < 0) {
      throw new BadInputException("--random-stream: found " + chance + ", expected at least 0");
    }
    return BadInputException.unlessInvalid(
        "", () -> new ReplayOptions(keep, chance == null ? 0 : chance));
  }

  private void requireSettings(Family protocol) {
    try {
      settings().require(protocol, SwarmScenario.any(nodesOrUsual()));
    } catch (IllegalArgumentException bad) {
      throw new BadInputException("--set: " + bad.getMessage());
    }
  }

  /** The protocol's options from {@code --set}. */
  Settings settings() {
    return set == null ? Settings.NONE : new Settings(new TreeMap<>(set));
  }

  /** The consistency level that clients request; null for all that the protocol promises. */
  @Nullable Guarantee level() {
    return level == null
        ? null
        : BadInputException.oneOf(
            "--guarantee", "consistency level", level, SwarmScenario.levels(), Guarantee::id);
  }

  /** The runs of a protocol. */
  Scenario scenario(Family family) {
    return nodes == null && set == null && jars == null
        ? AlternatingScenario.ofSizes(family, mix(), level())
        : new SwarmScenario(family, nodesOrUsual(), mix(), settings(), level());
  }

  long firstSeedOfCampaign() {
    return Objects.requireNonNullElse(firstSeed, newSeeds ? seedOfCurrentTime : 0);
  }

  int nodesOrUsual() {
    return nodes == null ? DEFAULT_NODES : nodes;
  }

  FaultMix mix() {
    String mix = faults;
    return mix == null
        ? FaultMix.all()
        : BadInputException.unlessInvalid("--", () -> FaultMix.parse(mix));
  }

  Shard shardOrWhole() {
    String part = shard;
    return part == null
        ? Shard.WHOLE
        : BadInputException.unlessInvalid("--", () -> Shard.parse(part));
  }
}
