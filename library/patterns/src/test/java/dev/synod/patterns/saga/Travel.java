package dev.synod.patterns.saga;

import dev.synod.patterns.host.VirtualHost;
import dev.synod.patterns.lease.LeaseOptions;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.store.CoordinationStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A saga with two parallel groups in virtual time, whose participants record each call. */
final class Travel {

  record Trip(String hotel, String flight, String mail) {}

  static final Trip NEW = new Trip("", "", "");
  static final Trip BOOKED = new Trip("trip/1/hotel", "trip/1/flight", "trip/1/mail");

  final Shop shop = new Shop();
  final VirtualHost host = shop.host;

  /** The effects in their order. A minus marks a compensation, here and in the other fields. */
  final List<String> effects = new ArrayList<>();

  final List<TransactionEvent> events = new ArrayList<>();
  final List<String> calls = new ArrayList<>();
  final Map<String, List<Trip>> inputs = new TreeMap<>();
  final Map<String, Shop.Hook> hooks = new TreeMap<>();
  private final Map<String, Boolean> undone = new TreeMap<>();

  final Saga<Trip> saga =
      Saga.of("trip", Trip.class)
          .step("hold", this::act, this::undo)
          .parallel(group ->
              group.step("hotel", this::act, this::undo).step("flight", this::act, this::undo))
          .pivot("pay", this::act)
          .parallel(group -> group.then("mail", this::act).then("sms", this::act));

  Sagas<Trip> sagas() {
    return sagas(shop.memory, saga);
  }

  <T> Sagas<T> sagas(CoordinationStore store, Saga<T> definition) {
    return new Sagas<>(
        new Leases(store, host, shop.leases(events::add).observer(), LeaseOptions.DEFAULT),
        Shop.OPTIONS,
        definition,
        List.of());
  }

  SagaOperator.Case parked() {
    return shop.operator().parked().getFirst();
  }

  /** Lets a process take over when the lease has expired, and returns the outcome. */
  SagaOutcome<Trip> recovered(Saga<Trip> definition) throws InterruptedException {
    shop.sleepPastLease();
    Sagas<Trip> sagas = sagas(shop.memory, definition);
    sagas.recover();
    return sagas.find("1").orElseThrow();
  }

  Duration elapsed() {
    return Duration.ofNanos(host.nanoTime() - shop.start);
  }

  void takes(String step, int seconds) {
    hooks.put(
        step,
        () -> host.signal().awaitUntil(host.nanoTime() + Duration.ofSeconds(seconds).toNanos()));
  }

  void refuses(String step) {
    hooks.put(
        step,
        () -> {
          throw new StepRefusedException("no");
        });
  }

  void fails(String step) {
    hooks.put(
        step,
        () -> {
          throw new IOException("down");
        });
  }

  Trip act(Trip trip, StepKey key) throws Exception {
    called(key.step(), trip);
    Boolean before = undone.putIfAbsent(key.toString(), false);
    if (before == null) {
      effects.add(key.step());
    } else if (before) {
      throw new StepRefusedException("already compensated");
    }
    return switch (key.step()) {
      case "hotel" -> new Trip(key.toString(), trip.flight(), trip.mail());
      case "flight" -> new Trip(trip.hotel(), key.toString(), trip.mail());
      case "mail" -> new Trip(trip.hotel(), trip.flight(), key.toString());
      default -> trip;
    };
  }

  void undo(Trip trip, StepKey key) throws Exception {
    called("-" + key.step(), trip);
    if (Boolean.FALSE.equals(undone.put(key.toString(), true))) {
      effects.add("-" + key.step());
    }
  }

  private void called(String name, Trip trip) throws Exception {
    calls.add(name);
    inputs.computeIfAbsent(name, none -> new ArrayList<>()).add(trip);
    hooks.getOrDefault(name, () -> {}).run();
  }
}
