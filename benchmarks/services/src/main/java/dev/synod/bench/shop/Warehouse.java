package dev.synod.bench.shop;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** The service behind the checkout. */
@RestController
@Profile("warehouse")
final class Warehouse {

  private static final int ITEMS = 10_000;

  private final Dependencies dependencies;
  private final JdbcClient database;

  Warehouse(Dependencies dependencies, JdbcClient database) {
    this.dependencies = dependencies;
    this.database = database;
  }

  @PostMapping("/reserve")
  void reserve(@RequestHeader(Checkout.KEY) String key) {
    dependencies.query(
        "stock",
        "reserve",
        () ->
            database
                .sql("update stock set units = units - 1, buyer = ? where item = ? and buyer <> ?")
                .params(key, Math.floorMod(key.hashCode(), ITEMS), key)
                .update());
  }
}
