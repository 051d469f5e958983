package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.Request;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.spring.Instances;
import dev.synod.junit.spring.Simulated;
import dev.synod.junit.spring.http.HttpCall;
import dev.synod.junit.spring.http.HttpReply;
import dev.synod.junit.spring.http.HttpStub;
import dev.synod.junit.spring.http.SimulatedHttp;
import dev.synod.junit.spring.messaging.SentMessage;
import dev.synod.junit.spring.messaging.SimulatedMessages;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;

/** One test for each fault. All of them fail for the faulty shop, and pass for the repaired one. */
@SpringBootTest
@Simulated
abstract class ShopScenarios {
  @Autowired JdbcTemplate jdbc;
  @Autowired SimulatedHttp http;
  @Autowired SimulatedMessages messages;

  @Test
  void lostUpdate(SimulatedRun run, @Autowired Wallets wallets) throws Exception {
    jdbc.update("insert into wallet (customer, balance) values ('ann', 100)");
    Request<?> phone = run.request("phone", () -> wallets.withdraw("ann", 30));
    Request<?> laptop = run.request("laptop", () -> wallets.withdraw("ann", 30));
    run.join();
    int paidOut = 30 * (int) Stream.of(phone, laptop).filter(Request::succeeded).count();
    assertThat(number("select balance from wallet")).isLessThanOrEqualTo(100 - paidOut);
  }

  @Test
  void checkThenAct(SimulatedRun run, @Autowired Customers customers) throws Exception {
    run.request("phone", () -> customers.register("ann@example.com"));
    run.request("laptop", () -> customers.register("ann@example.com"));
    run.join();
    assertThat(column("select email from customer")).doesNotHaveDuplicates();
  }

  @Test
  void writeSkew(SimulatedRun run, @Autowired Couriers couriers) throws Exception {
    jdbc.update("insert into courier (name, on_duty) values ('ann', true), ('bob', true)");
    run.request("ann", () -> couriers.leave("ann"));
    run.request("bob", () -> couriers.leave("bob"));
    run.join();
    assertThat(column("select name from courier where on_duty")).isNotEmpty();
  }

  @Test
  void lockEndsBeforeCommit(SimulatedRun run, @Autowired Seats seats) throws Exception {
    Set<String> held = new HashSet<>();
    http.stub(
        "PUT /locks/{name}", call -> HttpReply.status(held.add(call.path("name")) ? 201 : 409));
    http.stub("DELETE /locks/{name}", call -> held.remove(call.path("name")));
    run.request("ann", () -> seats.book(7, "ann"));
    run.request("bob", () -> seats.book(7, "bob"));
    run.join();
    assertThat(column("select customer from booking")).hasSizeLessThan(2);
  }

  @Test
  @Simulated(instances = 2)
  void synchronizedOnTwoInstances(SimulatedRun run, Instances shop) throws Exception {
    shop.get(1).request("ann", () -> shop.get(1).bean(Invoices.class).issue("ann"));
    shop.get(2).request("bob", () -> shop.get(2).bean(Invoices.class).issue("bob"));
    run.join();
    assertThat(column("select number from invoice")).doesNotHaveDuplicates();
  }

  @Test
  void remoteEffectInTransaction(SimulatedRun run, @Autowired Payments payments) throws Exception {
    HttpStub charges = http.stub("POST /charges");
    run.request("ann", () -> payments.pay("o1", 30));
    run.join();
    for (HttpCall charge : charges.calls()) {
      assertThat(column("select id from payment"))
          .contains(charge.body(Payments.Charge.class).order());
    }
  }

  @Test
  void failureBetweenSteps(SimulatedRun run, @Autowired Refunds refunds) throws Exception {
    Set<String> paid = new HashSet<>();
    http.stub("PUT /refunds/{order}", call -> paid.add(call.path("order")));
    run.request("ann", () -> refunds.refund("o1"));
    run.sleep(Duration.ofMinutes(15)); // Jobs run, with faults.
    run.settle(Duration.ofMinutes(15)); // Jobs run without faults.
    assertThat(paid).containsExactlyElementsOf(column("select id from refund"));
  }

  @Test
  void unsafeRetry(SimulatedRun run, @Autowired Shipping shipping) throws Exception {
    Set<Object> parcels = new HashSet<>();
    http.stub(
        "POST /parcels",
        call -> {
          String key = call.header("Idempotency-Key");
          parcels.add(key == null ? parcels.size() : key);
          return HttpReply.status(201);
        });
    run.request("ann", () -> shipping.ship("o1"));
    run.join();
    assertThat(parcels).hasSizeLessThan(2);
  }

  @Test
  void dualWrite(SimulatedRun run, @Autowired Orders orders) throws Exception {
    run.request("ann", () -> orders.place("o1"));
    run.sleep(Duration.ofMinutes(15)); // Jobs run, with faults.
    run.settle(Duration.ofMinutes(15)); // Jobs run without faults.
    assertThat(messages.sent("orders").stream().map(SentMessage::key).distinct())
        .containsExactlyElementsOf(column("select id from purchase"));
  }

  @Test
  void consumerRepeatsEffect(SimulatedRun run) throws Exception {
    jdbc.update("insert into points (customer, total) values ('ann', 0)");
    messages.send("reviews", "ann", "r1");
    run.join();
    assertThat(number("select total from points")).isEqualTo(10);
  }

  @Test
  void cacheEvictedEarly(SimulatedRun run, @Autowired Catalog catalog) throws Exception {
    jdbc.update("insert into product (id, description, version) values ('hat', 'red', 0)");
    Request<?> editor = run.request("editor", () -> catalog.describe("hat", "blue"));
    run.request("reader", () -> catalog.description("hat"));
    run.join();
    if (editor.succeeded()) {
      assertThat(catalog.description("hat")).isEqualTo("blue");
    }
  }

  @Test
  @Simulated(instances = 2)
  void jobOnEachReplica(SimulatedRun run) throws Exception {
    jdbc.update("insert into cart (customer, reminded) values ('ann', false)");
    HttpStub mails = http.stub("POST /mails/ann");
    run.settle(Duration.ofMinutes(61)); // Runs start at midnight, and the job is due at 1:00.
    assertThat(mails.calls()).hasSize(1);
  }

  private int number(String query) {
    return jdbc.queryForObject(query, Integer.class);
  }

  private List<String> column(String query) {
    return jdbc.queryForList(query, String.class);
  }
}
