package dev.synod.bench.simulation;

import dev.synod.agent.Agent;
import dev.synod.fixtures.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.FileSystemUtils;

/** Measures simulated tests of a Spring application and of a library. */
public final class SimulationBenchmark {

  /** Each part has its own JVM, so that the agent does not slow down the plain threads. */
  private enum Part {
    JPA,
    POOL_WITH_AGENT,
    POOL_ON_PLAIN_THREADS
  }

  private SimulationBenchmark() {}

  /** Runs all measurements. */
  public static void run() {
    System.out.printf(
        Locale.ROOT,
        "JDK %s, %d CPUs; %,d seeds with the default faults%n",
        Runtime.version(),
        Runtime.getRuntime().availableProcessors(),
        Subject.SEEDS);
    try {
      Path agent = Path.of(Agent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      System.out.println("\nTwo JPA requests on PostgreSQL without fsync (bug: a lost update)");
      fork(Part.JPA);
      System.out.println(
          "\nTwo threads in Commons Pool 2.12.1 with the agent (bug: a lost wakeup)");
      fork(Part.POOL_WITH_AGENT, "-javaagent:" + agent);
      fork(Part.POOL_ON_PLAIN_THREADS);
    } catch (IOException | InterruptedException | URISyntaxException failure) {
      throw new IllegalStateException("could not run the benchmark", failure);
    }
  }

  private static void fork(Part part, String... options) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(options));
    command.addAll(
        List.of(
            "-Dslf4j.internal.verbosity=ERROR",
            "-Dorg.jboss.logging.provider=slf4j",
            "-cp",
            System.getProperty("java.class.path"),
            SimulationBenchmark.class.getName(),
            part.name()));
    // Each replay writes its trace below the working directory.
    File traces = Files.createTempDirectory("synod-bench").toFile();
    try {
      int status = new ProcessBuilder(command).directory(traces).inheritIO().start().waitFor();
      if (status != 0) {
        throw new IllegalStateException(part + " ended with status " + status);
      }
    } finally {
      FileSystemUtils.deleteRecursively(traces);
    }
  }

  /** Runs the part that the only argument names. */
  public static void main(String[] arguments) throws Exception {
    PrintStream out = System.out;
    // Each passing test prints its coverage.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    switch (Part.valueOf(arguments[0])) {
      case JPA -> measureJpa(out);
      case POOL_WITH_AGENT -> new Measurements(new PoolBorrowers(), out).simulation(Subject.SEEDS);
      case POOL_ON_PLAIN_THREADS -> new Measurements(new PoolBorrowers(), out).plainThreads();
    }
  }

  private static void measureJpa(PrintStream out) throws Exception {
    try (PostgresServer server = PostgresServer.start("fsync=off", "synchronous_commit=off")) {
      System.setProperty(Bank.PORT_PROPERTY, Integer.toString(server.port()));
      try (AnnotationConfigApplicationContext plain =
          new AnnotationConfigApplicationContext(Bank.class)) {
        Measurements measurements =
            new Measurements(new JpaDeposits(plain.getBean(Bank.Teller.class)), out);
        // Each single replay has to prepare the database again.
        measurements.simulation(50);
        measurements.plainThreads();
      }
    }
  }
}
