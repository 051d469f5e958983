package com.example.depot;

import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.limit.Rate;
import dev.synod.patterns.limit.SharedRateLimit;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.saga.Saga;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.saga.Sagas;
import dev.synod.patterns.saga.StepRefusedException;
import dev.synod.patterns.schedule.Occurrence;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TaskRejectedException;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.job.OnOneInstance;
import dev.synod.spring.schedule.Recurring;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Right and wrong uses of the starter. Each has a table of its own, so that no two are paired. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class Depot {

  public static final List<String> TABLES =
      List.of(
          "safe",
          "unsafe",
          "unresolved",
          "locked",
          "broad",
          "narrow",
          "billed",
          "overbilled",
          "skipped",
          "delayed",
          "limited",
          "mislocked");

  record Parcel(int weight) {}

  record Paid(String eventId, long customer) {}

  record Refunded(String eventId, long customer) {}

  private static void insert(JdbcTemplate database, String table) {
    database.update("insert into " + table + " (amount) values (1)");
  }

  @Bean
  SecurityFilterChain open(HttpSecurity http) {
    return http.csrf(csrf -> csrf.disable()).build();
  }

  @Bean
  Sagas<Parcel> shipments(Leases leases) {
    Saga<Parcel> saga =
        Saga.of("shipment", Parcel.class)
            .pivot("load", (parcel, key) -> parcel)
            .then(
                "deliver",
                (parcel, key) -> {
                  throw new StepRefusedException("no address");
                });
    return new Sagas<>(leases, SagaOptions.DEFAULT.withAttempts(1), saga, List.of());
  }

  @RestController
  static class Queues {
    private final JdbcTemplate database;
    private final Sagas<Parcel> shipments;
    private final Tasks<Parcel> safe;
    private final Tasks<Parcel> unsafe;
    private final Tasks<Parcel> rejected;
    private final Tasks<Parcel> delayed;

    Queues(JdbcTemplate database, TaskQueues queues, Sagas<Parcel> shipments) {
      this.database = database;
      this.shipments = shipments;
      safe =
          queues
              .of("safe", Parcel.class)
              .handleInTransaction((parcel, task, connection) -> insert(database, "safe"));
      unsafe = queues.of("unsafe", Parcel.class, (parcel, task) -> insert(database, "unsafe"));
      rejected =
          queues.of(
              "rejected",
              Parcel.class,
              (parcel, task) -> {
                throw new TaskRejectedException("too heavy");
              });
      delayed = queues.of("delayed", Parcel.class, (parcel, task) -> {});
    }

    private static void add(Tasks<Parcel> queue) {
      queue.add(UUID.randomUUID().toString(), new Parcel(1));
    }

    @PostMapping("/safe")
    void safe() {
      add(safe);
    }

    @PostMapping("/unsafe")
    void unsafe() {
      add(unsafe.after(Duration.ofMinutes(2)));
    }

    @PostMapping("/rejected")
    void rejected() {
      add(rejected);
    }

    @PostMapping("/delayed")
    void delayed() {
      insert(database, "delayed");
      add(delayed.after(Duration.ofDays(1)));
    }

    @PostMapping("/parked")
    void parked() {
      shipments.start(UUID.randomUUID().toString(), new Parcel(1));
    }
  }

  @RestController
  static class Guards {
    private final JdbcTemplate database;
    private final DistributedLock lock;
    private final SharedRateLimit limit;

    Guards(JdbcTemplate database, DistributedLock lock, Leases leases) {
      this.database = database;
      this.lock = lock;
      this.limit = new SharedRateLimit(leases.store(), "limit", Rate.perSecond(100));
    }

    @PostMapping("/unresolved")
    @Idempotent
    void unresolved() {
      insert(database, "unresolved");
    }

    @PostMapping("/limited")
    void limited() throws InterruptedException {
      if (limit.acquire(Duration.ofSeconds(1))) {
        insert(database, "limited");
      }
    }

    @PostMapping("/locked")
    void locked() throws InterruptedException {
      lock.run("number", () -> number("locked"));
    }

    @PostMapping("/mislocked")
    void mislocked(@RequestParam("customer") long customer) throws InterruptedException {
      lock.run("customer:" + customer, () -> number("mislocked"));
    }

    private void number(String table) {
      Integer count = database.queryForObject("select count(*) from " + table, Integer.class);
      database.update("insert into " + table + " (amount) values (?)", count);
    }
  }

  @Component
  static class Work {
    private final JdbcTemplate database;

    Work(JdbcTemplate database) {
      this.database = database;
    }

    @EventListener
    @Idempotent(key = "#p0.customer")
    public void broad(Paid event) {
      insert(database, "broad");
    }

    @EventListener
    @Idempotent(key = "#p0.eventId")
    public void narrow(Refunded event) {
      insert(database, "narrow");
    }

    @Recurring(cron = "0 0 0 29 2 *", inTransaction = true)
    public void bill(Occurrence due) {
      insert(database, "billed");
      insert(database, "billed");
    }

    @Recurring(cron = "0 0 0 29 2 *")
    public void overbill() {
      insert(database, "overbilled");
    }

    @Scheduled(cron = "0 0 0 29 2 *")
    @OnOneInstance
    public void skip() {
      insert(database, "skipped");
    }
  }
}
