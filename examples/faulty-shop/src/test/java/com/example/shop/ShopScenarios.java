package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Contacts.Form;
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
    stubLockService();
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

  @Test
  void allColumnsWritten(SimulatedRun run, @Autowired Wallets wallets) throws Exception {
    jdbc.update("insert into wallet (customer, balance) values ('ann', 100)");
    Request<?> phone = run.request("phone", () -> wallets.withdraw("ann", 30));
    run.request("laptop", () -> wallets.rename("ann", "savings"));
    run.join();
    assertThat(number("select balance from wallet"))
        .isLessThanOrEqualTo(phone.succeeded() ? 70 : 100);
  }

  @Test
  void payAgainstCancel(SimulatedRun run, @Autowired Tickets tickets) throws Exception {
    jdbc.update("insert into ticket (id, state) values ('t1', 'open')");
    Request<?> pay = run.request("pay", () -> tickets.close("t1", "paid"));
    Request<?> cancel = run.request("cancel", () -> tickets.close("t1", "canceled"));
    run.join();
    assertThat(pay.succeeded() && cancel.succeeded()).as("paid and canceled").isFalse();
  }

  @Test
  void ignoredTryLock(SimulatedRun run, @Autowired Coupons coupons) throws Exception {
    stubLockService();
    jdbc.update("insert into coupon (code, used) values ('c1', false)");
    Request<?> ann = run.request("ann", () -> coupons.redeem("c1"));
    Request<?> bob = run.request("bob", () -> coupons.redeem("c1"));
    run.join();
    assertThat(ann.succeeded() && bob.succeeded()).as("redeemed twice").isFalse();
  }

  @Test
  void selfInvocation(SimulatedRun run, @Autowired Transfers transfers) throws Exception {
    jdbc.update("insert into wallet (customer, balance) values ('ann', 100), ('bob', 0)");
    run.request("ann", () -> transfers.tip("ann", "bob"));
    run.join();
    assertThat(number("select sum(balance) from wallet")).isEqualTo(100);
  }

  @Test
  void checkedExceptionCommits(SimulatedRun run, @Autowired Transfers transfers) throws Exception {
    jdbc.update("insert into wallet (customer, balance) values ('ann', 100), ('bob', 0)");
    run.request("valid", () -> transfers.transfer("ann", "bob", 30));
    run.request("invalid", () -> transfers.transfer("ann", "nobody", 30));
    run.join();
    assertThat(number("select sum(balance) from wallet")).isEqualTo(100);
  }

  @Test
  void earlyAcknowledgment(SimulatedRun run) throws Exception {
    messages.send("payments", "o1");
    run.join();
    assertThat(column("select id from receipt")).containsExactly("o1");
  }

  @Test
  void pollingSkipsRows(SimulatedRun run, @Autowired Sales sales) throws Exception {
    run.request("ann", () -> sales.add("hat"));
    run.request("bob", () -> sales.add("cap"));
    run.request("job", () -> sales.export());
    run.join();
    sales.export();
    assertThat(column("select id from report")).hasSameElementsAs(column("select id from sale"));
  }

  @Test
  @Simulated(instances = 2)
  void localCache(SimulatedRun run, Instances shop) throws Exception {
    jdbc.update("insert into product (id, description, version) values ('hat', 'red', 0)");
    Catalog first = shop.get(1).bean(Catalog.class);
    Catalog second = shop.get(2).bean(Catalog.class);
    shop.get(2).request("reader", () -> second.description("hat"));
    run.join();
    Request<?> editor = shop.get(1).request("editor", () -> first.describe("hat", "blue"));
    run.join();
    if (editor.succeeded()) {
      assertThat(second.description("hat")).isEqualTo("blue");
    }
  }

  @Test
  @Simulated(instances = 2)
  void stateOnOneInstance(SimulatedRun run, Instances shop) throws Exception {
    shop.get(1).request("phone", () -> shop.get(1).bean(Gifts.class).claim("ann"));
    shop.get(2).request("laptop", () -> shop.get(2).bean(Gifts.class).claim("ann"));
    run.join();
    assertThat(column("select customer from gift")).doesNotHaveDuplicates();
  }

  @Test
  @Simulated(faultLimit = 0)
  void deadlock(SimulatedRun run, @Autowired Warehouses warehouses) throws Exception {
    jdbc.update("insert into warehouse (id, stock) values ('north', 50), ('south', 50)");
    Request<?> ann = run.request("ann", () -> warehouses.move("north", "south", 5));
    Request<?> bob = run.request("bob", () -> warehouses.move("south", "north", 7));
    run.join();
    assertThat(ann.succeeded() && bob.succeeded()).as("both moves succeed").isTrue();
  }

  @Test
  void readSkew(SimulatedRun run, @Autowired Warehouses warehouses) throws Exception {
    jdbc.update("insert into warehouse (id, stock) values ('north', 50), ('south', 50)");
    run.request("mover", () -> warehouses.move("north", "south", 5));
    Request<Integer> reader = run.request("reader", () -> warehouses.total());
    run.join();
    if (reader.succeeded()) {
      assertThat(reader.result()).isEqualTo(100);
    }
  }

  @Test
  void staleForm(SimulatedRun run, @Autowired Contacts contacts) throws Exception {
    jdbc.update("insert into contact values ('ann', 'Elm St', '111', 0)");
    Request<?> moved = run.request("ann", () -> contacts.save(new Form("ann", "Oak St", "111", 0)));
    run.request("support", () -> contacts.save(new Form("ann", "Elm St", "222", 0)));
    run.join();
    if (moved.succeeded()) {
      assertThat(column("select street from contact")).containsExactly("Oak St");
    }
  }

  @Test
  void deleteAfterCheck(SimulatedRun run, @Autowired Wishlists wishlists) throws Exception {
    jdbc.update("insert into wishlist (id) values ('w1')");
    run.request("cleanup", () -> wishlists.removeIfEmpty("w1"));
    Request<?> ann = run.request("ann", () -> wishlists.add("w1", "hat"));
    run.join();
    if (ann.succeeded()) {
      assertThat(column("select item from wish")).containsExactly("hat");
    }
  }

  @Test
  void callerRetries(SimulatedRun run, @Autowired Deposits deposits) throws Exception {
    jdbc.update("insert into wallet (customer, balance) values ('ann', 0)");
    Request<?> first = run.request("ann", () -> deposits.deposit("d1", "ann", 30));
    run.join();
    if (!first.succeeded()) {
      run.request("retry", () -> deposits.deposit("d1", "ann", 30));
      run.join();
    }
    assertThat(number("select balance from wallet")).isLessThanOrEqualTo(30);
  }

  @Test
  void catchHidesFailure(SimulatedRun run) throws Exception {
    messages.send("complaints", "c1");
    run.join();
    assertThat(column("select id from complaint")).containsExactly("c1");
  }

  @Test
  @Simulated(faultLimit = 0)
  void oneRowBlocksJob(SimulatedRun run, @Autowired Renewals renewals) throws Exception {
    jdbc.update("insert into renewal (id) values ('r0'), ('r1'), ('r2')");
    http.stub(
        "PUT /renewals/{id}", call -> HttpReply.status(call.path("id").equals("r1") ? 402 : 200));
    run.request("job", () -> renewals.renewAll());
    run.join();
    assertThat(column("select id from renewal where not done")).containsExactly("r1");
  }

  /** After a run of the job that may fail, the next run must deliver the mail. */
  void reminderArrives(SimulatedRun run, Reminders reminders) throws Exception {
    jdbc.update("insert into cart (customer, reminded) values ('ann', false)");
    HttpStub mails = http.stub("POST /mails/ann");
    run.request("job", reminders::remind);
    run.join();
    reminders.remind();
    assertThat(mails.calls()).isNotEmpty();
  }

  private void stubLockService() {
    Set<String> held = new HashSet<>();
    http.stub(
        "PUT /locks/{name}", call -> HttpReply.status(held.add(call.path("name")) ? 201 : 409));
    http.stub("DELETE /locks/{name}", call -> held.remove(call.path("name")));
  }

  private int number(String query) {
    return jdbc.queryForObject(query, Integer.class);
  }

  private List<String> column(String query) {
    return jdbc.queryForList(query, String.class);
  }
}
