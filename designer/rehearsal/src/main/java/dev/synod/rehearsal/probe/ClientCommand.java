package dev.synod.rehearsal.probe;

import dev.synod.core.topology.Place;
import dev.synod.rehearsal.Waiting;
import dev.synod.rehearsal.machine.MachineException;
import dev.synod.rehearsal.machine.MachineRoom;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs the user's command repeatedly, with the host's files and the rehearsal's network. It runs as
 * the user who called {@code sudo}, and {@code /run} is hidden because it holds the sockets of the
 * host's own databases.
 */
public final class ClientCommand implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final String LOOP =
      """
      mount -t tmpfs tmpfs /run || exit
      : > "$1"
      while :; do
        ${SUDO_UID:+setpriv --reuid=$SUDO_UID --regid=$SUDO_GID --init-groups} \\
          timeout --kill-after=1 20 sh -c "$0" >> "$1" 2>&1 < /dev/null
        echo $?
        sleep 1
      done
      """;

  private final Process process;
  private final Queue<Boolean> successes = new ConcurrentLinkedQueue<>();

  private ClientCommand(Process process) {
    this.process = process;
  }

  /**
   * Starts the command, and waits for its first run.
   *
   * @param log receives the command's output
   * @throws MachineException if the first run fails
   */
  public static ClientCommand start(
      MachineRoom room, Place zone, String command, Map<String, String> environment, Path log) {
    List<String> words = new ArrayList<>(List.of("env"));
    environment.forEach((name, value) -> words.add(name + "=" + value));
    words.addAll(List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc"));
    words.addAll(List.of("sh", "-c", LOOP, command, log.toString()));
    ClientCommand client = new ClientCommand(room.open(zone, words));
    Thread.ofPlatform().daemon().start(client::readStatuses);
    Waiting.until(LIMIT, () -> !client.successes.isEmpty());
    if (!client.successes.contains(true)) {
      client.close();
      throw new MachineException(
          "--client: the command failed or exceeded 20 s before any fault; its output is in "
              + log);
    }
    return client;
  }

  /** The variables that direct libpq and JDBC to the primary among comma-separated hosts. */
  public static Map<String, String> postgresqlEnvironment(String hosts, String database) {
    String url =
        "jdbc:postgresql://%s/%s?targetServerType=primary&connectTimeout=2&user=%s&password=%<s"
            .formatted(hosts, URLEncoder.encode(database, StandardCharsets.UTF_8), SqlSession.USER);
    return Map.of(
        "PGHOST",
        hosts,
        "PGPORT",
        "5432",
        "PGDATABASE",
        database,
        "PGUSER",
        SqlSession.USER,
        "PGPASSWORD",
        SqlSession.USER,
        "PGTARGETSESSIONATTRS",
        "read-write",
        "PGCONNECT_TIMEOUT",
        "2",
        "SYNOD_HOSTS",
        hosts,
        "SYNOD_JDBC_URL",
        url);
  }

  private void readStatuses() {
    try {
      process
          .inputReader(StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.matches("\\d+"))
          .forEach(status -> successes.add(status.equals("0")));
    } catch (UncheckedIOException closed) {
      // The command was stopped.
    }
  }

  /** Waits for one more successful run, and returns the totals. */
  public ClientRuns finish() {
    int before = successes.size();
    boolean recovered =
        Waiting.until(LIMIT, () -> successes.stream().skip(before).anyMatch(success -> success));
    List<Boolean> all = List.copyOf(successes);
    return new ClientRuns(
        all.size(), (int) all.stream().filter(success -> !success).count(), recovered);
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
