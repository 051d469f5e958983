package dev.synod.bench.checker;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * The register workload of Knossos and Jepsen, in EDN: reads, writes and compare-and-sets of five
 * values, a third each. Twenty clients always have a call open on one register.
 */
final class RegisterFile {

  private static final int CLIENTS = 20;
  private static final int VALUES = 5;
  private static final int SPLIT_CALLS = 1_000;
  private static final int NOTHING = -1;

  /** What goes wrong. */
  enum Fault {
    NONE,
    /** One in a hundred calls has no answer; it has its effect or not. */
    TIMEOUTS,
    /** Near the end, half of the clients work on a copy for a while. */
    SPLIT
  }

  private final SplittableRandom random = new SplittableRandom(1);
  private final int[] copies = {NOTHING, NOTHING};
  private final Fault fault;
  private final int splitFrom;
  private int effects;

  private RegisterFile(Fault fault, int calls) {
    this.fault = fault;
    this.splitFrom = calls / 10 * 9;
  }

  private static final class Client {
    private int process;
    private int phase;
    private String function = "";
    private int expected;
    private int value;
    private boolean succeeded;
  }

  /** Writes a temporary file. */
  static Path of(int calls, Fault fault) throws IOException {
    Path file = Files.createTempFile("synod-bench", ".edn");
    try (Writer writer = Files.newBufferedWriter(file)) {
      new RegisterFile(fault, calls).write(calls, writer);
    }
    return file;
  }

  private void write(int calls, Writer writer) throws IOException {
    Client[] clients = new Client[CLIENTS];
    for (int i = 0; i < CLIENTS; i++) {
      clients[i] = new Client();
      clients[i].process = i;
    }
    for (int ended = 0; ended < calls; ) {
      Client client = clients[random.nextInt(CLIENTS)];
      switch (client.phase++ % 3) {
        case 0 -> writer.write(invoke(client));
        case 1 -> {
          boolean lost = fault == Fault.TIMEOUTS && random.nextInt(100) == 0;
          if (!lost || random.nextBoolean()) {
            takeEffect(client);
          }
          if (lost) {
            writer.write(event(client, "info"));
            client.process += CLIENTS;
            client.phase++;
            ended++;
          }
        }
        default -> {
          writer.write(event(client, client.succeeded ? "ok" : "fail"));
          ended++;
        }
      }
    }
  }

  private String invoke(Client client) {
    int kind = random.nextInt(3);
    client.function = kind == 0 ? "read" : kind == 1 ? "write" : "cas";
    client.expected = random.nextInt(VALUES);
    client.value = kind == 0 ? NOTHING : random.nextInt(VALUES);
    return event(client, "invoke");
  }

  private void takeEffect(Client client) {
    int since = effects++ - splitFrom;
    copies[1] = since == 0 ? copies[0] : copies[1];
    int copy = fault == Fault.SPLIT && since >= 0 && since < SPLIT_CALLS ? client.process % 2 : 0;
    client.succeeded = !client.function.equals("cas") || copies[copy] == client.expected;
    if (client.function.equals("read")) {
      client.value = copies[copy];
    } else if (client.succeeded) {
      copies[copy] = client.value;
    }
  }

  private static String event(Client client, String type) {
    String value = client.value == NOTHING ? "nil" : Integer.toString(client.value);
    return "{:process %d, :type :%s, :f :%s, :value %s}\n"
        .formatted(
            client.process,
            type,
            client.function,
            client.function.equals("cas") ? "[" + client.expected + " " + value + "]" : value);
  }
}
