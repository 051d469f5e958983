package dev.synod.bench.shop;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** The service that the clients call. */
@RestController
@Profile("checkout")
final class Checkout {

  static final String KEY = "Idempotency-Key";

  private final Dependencies dependencies;
  private final JdbcClient database;
  private final List<String> warehouses;
  private final String bank;

  Checkout(
      Dependencies dependencies,
      JdbcClient database,
      @Value("${shop.warehouses}") List<String> warehouses,
      @Value("${shop.bank}") String bank) {
    this.dependencies = dependencies;
    this.database = database;
    this.warehouses = warehouses;
    this.bank = bank;
  }

  @GetMapping("/history/{customer}")
  List<String> history(@PathVariable("customer") int customer) {
    return dependencies.query(
        "orders",
        "list",
        () ->
            database
                .sql("select id from orders where customer = ? and (select takes(40))")
                .param(customer)
                .query((row, number) -> row.getString(1))
                .list());
  }

  @PostMapping("/buy/{customer}")
  void buy(@PathVariable("customer") int customer, @RequestHeader(KEY) String key) {
    dependencies.request("warehouse", http -> post(http, warehouse() + "/reserve", key));
    dependencies.holding(
        () -> dependencies.request("bank", http -> post(http, bank + "/charge", key)));
    dependencies.query(
        "orders",
        "add",
        () ->
            database
                .sql("insert into orders (id, customer) values (?, ?) on conflict do nothing")
                .params(key, customer)
                .update());
  }

  /** Each attempt goes to any instance, as it would through a load balancer. */
  private String warehouse() {
    return warehouses.get(ThreadLocalRandom.current().nextInt(warehouses.size()));
  }

  private static void post(RestClient http, String address, String key) {
    http.post().uri(address).header(KEY, key).retrieve().toBodilessEntity();
  }
}
