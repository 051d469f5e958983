package dev.synod.kafka;

import dev.synod.fixtures.KafkaBroker;
import dev.synod.kafka.Member.Role;
import dev.synod.kafka.Member.Work;
import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Runs a producer, two workers and a consumer, and kills and pauses them and the broker. */
final class Campaign implements AutoCloseable {
  /** What a kill aims at. */
  enum Target {
    PRODUCER(Role.PRODUCER, Work.PRODUCE),
    RELAY(Role.WORKER, Work.RELAY),
    HANDLER(Role.WORKER, Work.HANDLE),
    SAGA_STEP(Role.WORKER, Work.STEP),
    CONSUMER(Role.CONSUMER, Work.CONSUME),
    BROKER(Role.WORKER, Work.RELAY);

    private final Role role;
    private final Work work;

    Target(Role role, Work work) {
      this.role = role;
      this.work = work;
    }
  }

  private final KafkaBroker broker;
  private final int databasePort;
  private final Connection connection;
  private final Random random;
  private final Map<Role, List<Member>> members = new EnumMap<>(Role.class);
  private final Map<Target, Integer> hits = new EnumMap<>(Target.class);
  private Member spare;
  private int kills;
  private int pauses;

  Campaign(KafkaBroker broker, int databasePort, Connection connection, long seed) {
    this.broker = broker;
    this.databasePort = databasePort;
    this.connection = connection;
    this.random = new Random(seed);
  }

  /** Continues after the given number of kills until each target has been hit during its work. */
  void run(int wanted) throws Exception {
    for (Role role : List.of(Role.WORKER, Role.WORKER, Role.CONSUMER, Role.PRODUCER)) {
      start(role);
    }
    for (int round = 0; kills < wanted || hits.size() < Target.values().length; round++) {
      List<Target> targets = new ArrayList<>(List.of(Target.values()));
      Collections.shuffle(targets, random);
      awaitProgress();
      if (round % 4 == 3) {
        pause(broker.program()::pause, broker.program()::resume);
      } else {
        Jvm worker = pick(Role.WORKER, Work.RELAY).jvm();
        pause(worker::pause, worker::resume);
      }
      for (Target target : targets) {
        if (kills < wanted || !hits.containsKey(target)) {
          // The successor starts up in the meantime, and costs the kill no time.
          spare = spare == null ? new Member(databasePort, broker.servers()) : spare;
          pass(Duration.ofMillis(random.nextInt(500)));
          kills++;
          if (target == Target.BROKER ? killBroker() : kill(target)) {
            hits.merge(target, 1, Integer::sum);
          }
        }
      }
    }
  }

  private void start(Role role) throws IOException {
    Member member = spare == null ? new Member(databasePort, broker.servers()) : spare;
    spare = null;
    members.computeIfAbsent(role, first -> new ArrayList<>()).add(member);
    member.assign(role, random.nextLong());
  }

  /** Chooses a process, and waits until it is past its startup. */
  private Member pick(Role role, Work work) throws Exception {
    List<Member> candidates = members.get(role);
    Member member = candidates.get(random.nextInt(candidates.size()));
    await("a process has finished " + work, () -> member.hasFinished(work));
    return member;
  }

  private boolean kill(Target target) throws Exception {
    Member victim = pick(target.role, target.work);
    boolean hit = victim.killDuring(target.work, victim.jvm().process().toHandle());
    members.get(target.role).remove(victim);
    start(target.role);
    return hit;
  }

  /** The next faults do not wait for the restart, so some of them happen during the outage. */
  private boolean killBroker() throws Exception {
    awaitProgress();
    Member worker = pick(Role.WORKER, Work.RELAY);
    boolean hit = worker.killDuring(Work.RELAY, broker.program().process());
    broker.restart();
    return hit;
  }

  /** The pause is longer than a lease and than the producer's delivery timeout. */
  private void pause(Runnable stop, Runnable resume) throws Exception {
    stop.run();
    try {
      pass(MemberProgram.LEASE.multipliedBy(2).plusMillis(random.nextInt(1000)));
    } finally {
      resume.run();
    }
    pauses++;
  }

  /** The length of a fault and the gap before it are part of the plan. No check depends on them. */
  private static void pass(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }

  private void awaitProgress() throws Exception {
    String consumed = "select count(*) from effect where path = 'kafka'";
    long before = Books.number(connection, consumed);
    await("events pass through Kafka", () -> Books.number(connection, consumed) > before + 10);
  }

  /** Waits, and fails at once if a process has ended by itself. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    Await.until(
        what,
        () -> {
          members.values().forEach(each -> each.forEach(Member::requireAlive));
          return condition.call();
        });
  }

  void stopProducing() {
    members.remove(Role.PRODUCER).forEach(member -> member.jvm().kill());
  }

  @Override
  public String toString() {
    return "%d kills, %d pauses; kills during work: %s".formatted(kills, pauses, hits);
  }

  @Override
  public void close() {
    members.values().forEach(each -> each.forEach(member -> member.jvm().kill()));
    if (spare != null) {
      spare.jvm().kill();
    }
  }
}
