package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.when;

import com.sun.net.httpserver.HttpServer;
import dev.synod.testing.Large;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/**
 * Ordinary tests of the shop, without concurrency, injected faults or Synod. They pass for the
 * faulty shop and for the repaired one. {@code synod hunt} finds the faults in their calls.
 */
@SpringBootTest(properties = "spring.kafka.listener.auto-startup=false")
@Large
class SequentialShopTest {

  private static final List<String> CALLS = new CopyOnWriteArrayList<>();
  private static HttpServer partners;

  @Autowired JdbcTemplate jdbc;

  @MockitoBean KafkaTemplate<?, ?> kafka;

  /** A stub that always grants a lock would let two requests in, so the locks have a fake. */
  @TestConfiguration
  static class Fakes {
    @Bean
    @Primary
    LockService locksInMemory() {
      return new LocksInMemory();
    }
  }

  static class LocksInMemory extends LockService {
    private final Set<String> held = ConcurrentHashMap.newKeySet();

    @Override
    boolean tryLock(String name) {
      return held.add(name);
    }

    @Override
    void unlock(String name) {
      held.remove(name);
    }
  }

  @DynamicPropertySource
  static void servers(DynamicPropertyRegistry properties) throws IOException {
    if (partners == null) {
      partners = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      partners.createContext(
          "/",
          call -> {
            call.getRequestBody().readAllBytes();
            CALLS.add(call.getRequestMethod() + " " + call.getRequestURI());
            call.sendResponseHeaders(200, -1);
            call.close();
          });
      partners.start();
    }
    properties.add(
        "shop.partners-url", () -> "http://localhost:" + partners.getAddress().getPort());
    Postgres.use("sequential", properties);
  }

  @AfterAll
  static void stopPartners() {
    partners.stop(0);
  }

  @BeforeEach
  void clear() {
    CALLS.clear();
    when(kafka.send(any(), any(), any())).thenReturn(CompletableFuture.completedFuture(null));
    jdbc.update("delete from wallet");
    given("wallet values ('ann', 100), ('bob', 0)");
  }

  @Test
  void withdrawsAndRenames(@Autowired Wallets wallets) {
    wallets.withdraw("ann", 30);
    wallets.rename("ann", "savings");
    assertThat(column("label || balance from wallet")).contains("savings70");
  }

  @Test
  void registersACustomer(@Autowired Customers customers) {
    customers.register("ann@example.com");
    assertThat(column("email from customer")).containsExactly("ann@example.com");
  }

  @Test
  void closesATicketOnce(@Autowired Tickets tickets) {
    given("ticket values ('t1', 'open')");
    tickets.close("t1", "paid");
    assertThatIllegalStateException().isThrownBy(() -> tickets.close("t1", "canceled"));
  }

  @Test
  void keepsTheLastCourier(@Autowired Couriers couriers) {
    given("courier values ('ann', true), ('bob', true)");
    couriers.leave("ann");
    couriers.leave("bob");
    assertThat(column("name from courier where on_duty")).containsExactly("bob");
  }

  @Test
  void savesAContact(@Autowired Contacts contacts) {
    given("contact values ('ann', 'Elm St', '111', 0)");
    contacts.save(new Contacts.Form("ann", "Oak St", "111", 0));
    assertThat(column("street from contact")).containsExactly("Oak St");
  }

  @Test
  void keepsAListThatHasAWish(@Autowired Wishlists wishlists) {
    given("wishlist values ('w1')");
    wishlists.add("w1", "hat");
    wishlists.removeIfEmpty("w1");
    assertThat(column("item from wish")).containsExactly("hat");
  }

  @Test
  void movesStockBothWays(@Autowired Warehouses warehouses) {
    given("warehouse values ('north', 50), ('south', 50)");
    warehouses.move("north", "south", 5);
    warehouses.move("south", "north", 7);
    assertThat(warehouses.total()).isEqualTo(100);
  }

  @Test
  void booksASeat(@Autowired Seats seats) {
    seats.book(7, "ann");
    assertThat(column("customer from booking")).containsExactly("ann");
  }

  @Test
  void redeemsACoupon(@Autowired Coupons coupons) {
    given("coupon values ('c1', false)");
    coupons.redeem("c1");
    assertThat(column("code from coupon where used")).containsExactly("c1");
  }

  @Test
  void issuesAnInvoice(@Autowired Invoices invoices) {
    invoices.issue("ann");
    assertThat(column("number from invoice")).containsExactly("1");
  }

  @Test
  void tips(@Autowired Transfers transfers) throws Exception {
    transfers.tip("ann", "bob");
    assertThat(column("balance from wallet")).containsExactlyInAnyOrder("99", "1");
  }

  @Test
  void transfersOnlyToAKnownWallet(@Autowired Transfers transfers) throws Exception {
    transfers.transfer("ann", "bob", 30);
    assertThatExceptionOfType(Transfers.UnknownWalletException.class)
        .isThrownBy(() -> transfers.transfer("ann", "nobody", 30));
  }

  @Test
  void creditsADeposit(@Autowired Deposits deposits) {
    deposits.deposit("d1", "bob", 30);
    assertThat(column("balance from wallet")).containsExactlyInAnyOrder("100", "30");
  }

  @Test
  void chargesAPayment(@Autowired Payments payments) {
    payments.pay("o1", 30);
    assertThat(CALLS).containsExactly("POST /charges");
  }

  @Test
  void sendsARefund(@Autowired Refunds refunds) {
    refunds.refund("o1");
    assertThat(CALLS).containsExactly("PUT /refunds/o1");
  }

  @Test
  void shipsAParcel(@Autowired Shipping shipping) {
    shipping.ship("o1");
    assertThat(CALLS).containsExactly("POST /parcels");
  }

  @Test
  void placesAnOrder(@Autowired Orders orders) {
    orders.place("o1");
    assertThat(column("id from purchase")).containsExactly("o1");
  }

  @Test
  void awardsPoints(@Autowired Points points) {
    given("points values ('ann', 0)");
    points.reviewed(new ConsumerRecord<>("reviews", 0, 0, "ann", "r1"));
    assertThat(column("total from points")).containsExactly("10");
  }

  @Test
  @Timeout(60)
  void storesAReceipt(@Autowired Receipts receipts) {
    receipts.paid("o1");
    while (column("id from receipt").isEmpty() && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(10_000_000);
    }
    assertThat(column("id from receipt")).containsExactly("o1");
  }

  @Test
  void storesAComplaint(@Autowired Complaints complaints) {
    complaints.received("c1");
    assertThat(column("id from complaint")).containsExactly("c1");
  }

  @Test
  void renewsAllSubscriptions(@Autowired Renewals renewals) {
    given("renewal (id) values ('r0'), ('r1')");
    renewals.renewAll();
    assertThat(column("id from renewal where done")).hasSize(2);
  }

  @Test
  void exportsASale(@Autowired Sales sales) {
    sales.add("hat");
    sales.export();
    assertThat(column("id from report")).isEqualTo(column("id from sale"));
  }

  @Test
  void showsANewDescription(@Autowired Catalog catalog) {
    given("product values ('hat', 'red', 0)");
    catalog.describe("hat", "blue");
    assertThat(catalog.description("hat")).isEqualTo("blue");
  }

  @Test
  void givesAWelcomeGift(@Autowired Gifts gifts) {
    gifts.claim("ann");
    assertThat(column("customer from gift")).containsExactly("ann");
  }

  @Test
  void remindsOfACart(@Autowired Reminders reminders) {
    given("cart values ('ann', false)");
    reminders.remind();
    assertThat(CALLS).containsExactly("POST /mails/ann");
  }

  private void given(String rows) {
    jdbc.update("insert into " + rows);
  }

  private List<String> column(String query) {
    return jdbc.queryForList("select " + query, String.class);
  }
}
