package dev.synod.cli.rehearse;

import dev.synod.cli.terminal.ExitStatus;
import dev.synod.cli.terminal.OutputFiles;
import dev.synod.design.architecture.Design;
import dev.synod.design.architecture.ReadCache;
import dev.synod.design.document.DocumentException;
import dev.synod.design.rehearsal.RehearsalResult;
import dev.synod.rehearsal.DesignedSystem;
import dev.synod.rehearsal.Preparation;
import dev.synod.rehearsal.Rehearsal;
import dev.synod.rehearsal.RehearsalPlan;
import dev.synod.rehearsal.SmallerDesign;
import dev.synod.rehearsal.machine.Enclosure;
import dev.synod.rehearsal.machine.MachineException;
import dev.synod.rehearsal.machine.MachineRoom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * The process in which the machines of a rehearsal run. It tells its progress on standard error and
 * leaves the result in a file.
 *
 * @param source the folder of the design that runs
 * @param folder that for the result
 * @param work for the machines
 * @param images for the systems that machines start from
 */
record RehearsalProcess(Path source, Path folder, Path work, Path images, long begunNanos) {

  static final String RESULT = "rehearsal.yaml";

  static final String WITHOUT_CACHE =
      "the cache is not rehearsed: clients read from the databases, whose files are generated"
          + " again without it";

  /** The folder for histories and logs. */
  private static final String LOGS = "rehearsal";

  private static final List<String> REPLACED =
      List.of(
          "all nodes share one host, including its disk and clock",
          "there is no added latency between regions",
          "host names resolve through /etc/hosts instead of DNS",
          "copy.sh copies files without SSH",
          "the timeouts in java/ are not applied, because they assume dedicated nodes");

  /**
   * Rehearses a design.
   *
   * @param arguments the four folders, "stay" if the machines are to run on afterwards, and what is
   *     to be tried
   */
  public static void main(String[] arguments) {
    RehearsalProcess process =
        new RehearsalProcess(
            Path.of(arguments[0]),
            Path.of(arguments[1]),
            Path.of(arguments[2]),
            Path.of(arguments[3]),
            System.nanoTime());
    Set<String> tried = Set.copyOf(List.of(arguments).subList(5, arguments.length));
    boolean stay = arguments[4].equals("stay");
    runAndExit(() -> process.run(new RehearsalFolder(process.source).plan(tried), stay));
  }

  /** What a process does in its namespaces. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException, DocumentException;
  }

  /** Does the work, reports its failure, and ends this process together with all nodes. */
  static void runAndExit(Work work) {
    Enclosure.endWithOuter();
    try {
      work.run();
      System.exit(ExitStatus.DONE);
    } catch (MachineException | DocumentException unable) {
      System.err.println("synod: " + unable.getMessage());
      System.exit(ExitStatus.BAD_INPUT);
    } catch (IOException | RuntimeException failed) {
      failed.printStackTrace();
      System.exit(ExitStatus.INTERNAL_ERROR);
    }
  }

  private void run(RehearsalPlan plan, boolean stay) throws IOException, DocumentException {
    Preparation preparation = new Preparation(plan, images);
    MachineRoom room = new MachineRoom(work, preparation.machines());
    preparation.downloads().offer(work);
    List<String> replaced = replaced(plan, preparation);
    copy(source.resolve("build"), work.resolve("build"));
    Path log = Files.createDirectories(folder.resolve(LOGS)).resolve("commands.log");
    Files.deleteIfExists(log);
    DesignedSystem system =
        new DesignedSystem(
            room, plan.instructions(), work.resolve("build"), text -> append(log, text));
    Rehearsal rehearsal = new Rehearsal(plan, system, this::say);
    Rehearsal.Outcome outcome = rehearsal.run();
    rehearsal.write(folder.resolve(LOGS));
    RehearsalResult result =
        new RehearsalResult(
            plan.design().design().inputHash(),
            LocalDate.now(ZoneId.systemDefault()).toString(),
            Math.round((System.nanoTime() - begunNanos) / 6e9) / 10.0,
            outcome.engines(),
            replaced,
            outcome.instructions(),
            outcome.failures(),
            outcome.classes(),
            LOGS);
    OutputFiles.write(
        folder, RESULT, RehearsalResult.write(result).getBytes(StandardCharsets.UTF_8));
    if (stay) {
      room.machines().forEach(machine -> say(machine.name() + "  " + machine.enterCommand()));
      waitForever();
    }
  }

  private List<String> replaced(RehearsalPlan plan, Preparation preparation)
      throws DocumentException {
    List<String> replaced = new ArrayList<>(REPLACED);
    replaced.addAll(preparation.substitutes());
    if (!plan.services().isEmpty()) {
      replaced.add("dynalite emulates DynamoDB, so replication and failover are not tested");
      replaced.add("a script creates the tables in tables.json, so the OpenTofu module is not run");
    }
    Design design = new RehearsalFolder(folder).design();
    if (!design.readCaches().isEmpty()) {
      replaced.add(WITHOUT_CACHE);
    }
    int designed = SmallerDesign.machines(ReadCache.removedFrom(design));
    if (designed > plan.machines().size()) {
      replaced.add(
          "only %d of %d nodes run, with fewer partitions, because the host has too little memory"
              .formatted(plan.machines().size(), designed));
    }
    return replaced;
  }

  private static void waitForever() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private void say(String text) {
    say(begunNanos, text);
  }

  static void say(long begunNanos, String text) {
    System.err.printf("%4d s  %s%n", (System.nanoTime() - begunNanos) / 1_000_000_000, text);
  }

  private static void append(Path log, String text) {
    try {
      Files.writeString(log, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Copies the files of the design, without passwords of an earlier use. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path relative = from.relativize(file);
        Path target = to.resolve(relative.toString());
        if (!relative.startsWith("secrets")) {
          if (Files.isDirectory(file)) {
            Files.createDirectories(target);
          } else {
            Files.copy(file, target);
          }
        }
      }
    }
  }
}
