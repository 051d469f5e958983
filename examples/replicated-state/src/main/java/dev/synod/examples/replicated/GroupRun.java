package dev.synod.examples.replicated;

import dev.synod.stores.h2.H2Store;
import dev.synod.stores.jdbc.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.tools.Server;

/** Kills and restarts a member under load, compares the states, and runs {@code synod check}. */
final class GroupRun {

  // The exit statuses of synod check.
  private static final int HOLDS = 0;
  private static final int VIOLATED = 1;
  private static final int UNKNOWN = 3;
  private static final int INTERNAL_ERROR = 70;

  private GroupRun() {}

  /** Takes the path of {@code synod}, an empty directory, and optionally {@code --local-reads}. */
  public static void main(String[] arguments) throws Exception {
    // Otherwise a failure would exit with the status of a violation.
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
      failure.printStackTrace();
      System.exit(INTERNAL_ERROR);
    });
    ChildProcesses children = new ChildProcesses();
    Runtime.getRuntime().addShutdownHook(new Thread(children::killAll));
    Path directory = Path.of(arguments[1]);
    Group group = new Group(children, Member.class, serveDatabase(directory), arguments.length > 2);
    List<String> states = List.of();
    try {
      states = killAndRestart(group);
    } catch (IOException failure) {
      System.out.println("stopped early: " + failure.getMessage());
    }
    Path history = Files.write(directory.resolve("history.jsonl"), group.end());

    System.out.printf("%n$ synod check %s --guarantee linearizable%n", history);
    List<String> check =
        List.of(arguments[0], "check", history.toString(), "--guarantee", "linearizable");
    int checked = UNKNOWN;
    try {
      checked = children.start(new ProcessBuilder(check).inheritIO()).waitFor();
    } catch (IOException failure) {
      System.out.println("not checked: " + failure.getMessage());
    }
    System.exit(report(states, checked));
  }

  /** Only one process can open an H2 file, so this one serves it. Returns the URL for members. */
  private static String serveDatabase(Path directory) throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    // POWER_LOSS needs an administrator, whose password other users of the host must not know.
    String database =
        "async:%s;WRITE_DELAY=0;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=10000;USER=member;PASSWORD=%s"
            .formatted(directory.resolve("store").toAbsolutePath(), UUID.randomUUID());
    H2Store.createSchema(
        JdbcConnectionPool.create("jdbc:h2:" + database, null, null), Schema.DEFAULT);
    int port = Server.createTcpServer("-tcpPort", "0").start().getPort();
    return "jdbc:h2:tcp://127.0.0.1:" + port + "/" + database;
  }

  private static List<String> killAndRestart(Group group) throws IOException, InterruptedException {
    System.out.println("starting m1, m2 and m3 on one H2 database");
    group.start();
    group.awaitProgress();
    System.out.println("killing m2 with SIGKILL");
    group.kill("m2");
    group.awaitProgress();
    System.out.println("m1 and m3 have continued; restarting m2");
    long restored = group.restart("m2");
    if (restored == 0) {
      throw new IllegalStateException("m2 did not start from a snapshot");
    }
    System.out.println("m2 has started from a snapshot of " + restored + " commands");
    group.awaitProgress();
    return group.finalStates();
  }

  /** Prints the result, and returns the exit status. A run that stopped early has no states. */
  static int report(List<String> states, int checked) {
    System.out.println();
    for (int index = 0; index < states.size(); index++) {
      System.out.println(Group.MEMBERS.get(index) + ":      " + states.get(index));
    }
    long distinct = states.stream().distinct().count();
    String comparison = distinct == 1 ? "equal" : "NOT equal";
    System.out.println("States:  " + (distinct == 0 ? "unknown" : comparison));
    System.out.println(
        switch (checked) {
          case HOLDS -> "History: linearizable";
          case VIOLATED -> "History: NOT linearizable";
          default -> "History: unknown";
        });
    if (distinct > 1 || checked == VIOLATED) {
      return VIOLATED;
    }
    return distinct == 1 && checked == HOLDS ? HOLDS : UNKNOWN;
  }
}
