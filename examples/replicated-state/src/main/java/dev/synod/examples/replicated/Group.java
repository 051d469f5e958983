package dev.synod.examples.replicated;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/** The members' processes, each with a client. A member that ends causes an IOException. */
final class Group {
  static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  private static final int COMMANDS_PER_STEP = 15;
  private static final int LIMIT_SECONDS = 180;

  private final Map<String, Client> clients = new TreeMap<>();
  private final Queue<String> history = new ConcurrentLinkedQueue<>();
  private final ChildProcesses children;
  private final ProcessBuilder command;
  private final boolean readsLocally;

  /** Describes members that run a main class, and get a store's address in {@code STORE}. */
  Group(ChildProcesses children, Class<?> main, String store, boolean readsLocally) {
    this.children = children;
    this.readsLocally = readsLocally;
    command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable", // The JVM's warnings would pass for replies.
                "-cp",
                System.getProperty("java.class.path"),
                main.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().put("STORE", store);
  }

  /** Starts all members, and then their clients. */
  void start() throws IOException {
    for (String name : MEMBERS) {
      launch(name);
    }
    for (Client client : clients.values()) {
      client.awaitMember();
    }
    clients.values().forEach(Client::start);
  }

  /** Starts a killed member under load, and returns the number of commands in its snapshot. */
  long restart(String name) throws IOException {
    Client client = launch(name);
    long restored = client.awaitMember();
    client.start();
    return restored;
  }

  private Client launch(String name) throws IOException {
    Process member = children.start(command);
    // The end of a member ends every wait for it, so this is the only time limit.
    var unused =
        member
            .onExit()
            .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(late -> {
              System.err.println(name + " did not finish within " + LIMIT_SECONDS + " s");
              return member.destroyForcibly();
            });
    Client client = new Client(name, member, history, readsLocally);
    clients.put(name, client);
    return client;
  }

  /** Waits until each running member has acknowledged further commands. */
  void awaitProgress() throws IOException, InterruptedException {
    for (Client client : clients.values()) {
      client.awaitCommands(COMMANDS_PER_STEP);
    }
  }

  void kill(String name) throws InterruptedException {
    Client client = clients.remove(name);
    if (client != null) {
      client.kill();
    }
  }

  /** Stops the clients, and returns the state of each member. */
  List<String> finalStates() throws IOException, InterruptedException {
    for (Client client : clients.values()) {
      client.stop();
    }
    List<String> states = new ArrayList<>();
    for (Client client : clients.values()) {
      states.add(client.state());
    }
    return states;
  }

  /** Kills all members, and returns the history as JSON Lines in real-time order. */
  List<String> end() throws InterruptedException {
    for (String name : MEMBERS) {
      kill(name);
    }
    return List.copyOf(history);
  }
}
