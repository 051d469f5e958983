package dev.synod.checker.linearizability;

import dev.synod.core.history.Call;
import dev.synod.core.history.CallTable;
import dev.synod.core.history.History;
import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;

/**
 * Clients that always have a call open on one register of few values. For a while, every other one
 * may work on a copy of it.
 */
final class BusyRegister {

  private final SplittableRandom random;
  private final int clients;
  private final int values;
  private final CallTable.Builder calls = new CallTable.Builder();
  private Value original = Value.NIL;
  private Value copy = Value.NIL;
  private int effects;
  private int timeoutsPerMille;
  private int eventsPerTick = 1;

  BusyRegister(long seed, int clients, int values) {
    this.random = new SplittableRandom(seed);
    this.clients = clients;
    this.values = values;
  }

  /** Lets some calls end without an answer. Half of these take effect, at any later time. */
  BusyRegister withTimeouts(int perMille) {
    timeoutsPerMille = perMille;
    return this;
  }

  /** Gives several events the same instant. */
  BusyRegister withCoarseClock(int events) {
    eventsPerTick = events;
    return this;
  }

  private static final class Client {
    private int process;
    private int call;
    private Operation operation = new Operation.Read("x");
    private Value result = Value.NIL;
    private int phase;
  }

  /**
   * A history.
   *
   * @param splitFrom how many calls take effect before the register has a copy
   * @param splitFor how many then do until the copy is given up
   */
  History history(int size, int splitFrom, int splitFor) {
    Client[] all = new Client[clients];
    for (int i = 0; i < clients; i++) {
      all[i] = new Client();
      all[i].process = i;
    }
    Deque<Operation> delayed = new ArrayDeque<>();
    long instant = 0;
    for (int completed = 0; completed < size; ) {
      int number = random.nextInt(clients);
      Client client = all[number];
      switch (client.phase) {
        case 0 -> {
          client.operation = operation();
          client.call = calls.invoke(client.process, client.operation, instant++ / eventsPerTick);
          if (timeoutsPerMille > 0 && random.nextInt(1000) < timeoutsPerMille) {
            calls.complete(client.call, new Outcome.Unknown("timed out"), Call.NEVER);
            client.process += clients;
            client.phase = 2;
            if (random.nextBoolean()) {
              delayed.add(client.operation);
            }
          }
        }
        case 1 -> {
          if (!delayed.isEmpty() && random.nextInt(clients) == 0) {
            takeEffect(delayed.remove(), false);
          }
          boolean split = effects >= splitFrom && effects < splitFrom + splitFor;
          copy = effects++ == splitFrom ? original : copy;
          client.result = takeEffect(client.operation, split && number % 2 == 1);
        }
        default -> {
          calls.complete(client.call, new Outcome.Ok(client.result), instant++ / eventsPerTick);
          completed++;
        }
      }
      client.phase = (client.phase + 1) % 3;
    }
    return new History(calls.build());
  }

  private Value value() {
    return Value.of(random.nextInt(values));
  }

  private Operation operation() {
    return switch (random.nextInt(3)) {
      case 0 -> new Operation.Read("x");
      case 1 -> new Operation.Write("x", value());
      default -> new Operation.CompareAndSet("x", value(), value());
    };
  }

  private Value takeEffect(Operation operation, boolean onCopy) {
    Value before = onCopy ? copy : original;
    Value after =
        switch (operation) {
          case Operation.Write write -> write.value();
          case Operation.CompareAndSet cas when cas.expected().equals(before) -> cas.update();
          default -> before;
        };
    if (onCopy) {
      copy = after;
    } else {
      original = after;
    }
    return switch (operation) {
      case Operation.Read read -> before;
      case Operation.CompareAndSet cas -> Value.of(cas.expected().equals(before));
      default -> Value.TRUE;
    };
  }
}
