package dev.synod.inspection.workload;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Bound;
import dev.synod.inspection.server.Schema.Reference;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.server.Schema.Unique;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A small shop: orders with their lines, customers, articles, and a log that refers to nothing. */
final class Shop {

  static final Schema SCHEMA =
      new Schema(
          List.of(
              table("customers"), table("orders"), table("lines"), table("articles"), table("log")),
          List.of(
              new Unique("customers", List.of("email"), "customers_email_key"),
              new Bound("articles", "stock", ">=", 0, "articles_stock_check")),
          List.of(
              reference("orders", "customers", false),
              reference("lines", "orders", true),
              reference("lines", "articles", false)),
          List.of());

  private Shop() {}

  static Table table(String name) {
    return new Table(name, 1_000, 1_000_000L, List.of("id"), null, !name.equals("sessions"));
  }

  static Reference reference(String table, String parent, boolean part) {
    return new Reference(
        table, List.of(parent + "_id"), parent, List.of("id"), part, table + "_fkey_" + parent);
  }

  static Observation observed(Schema schema, Map<String, Rates> rates, List<Set<String>> together) {
    return new Observation(
        "", "PostgreSQL", "18.1", schema, Instant.EPOCH, 6, rates, Map.of(), together);
  }

  /** The same, of a server or a replica of this system. */
  static Observation of(String system, Observation each) {
    return new Observation(
        system,
        each.engine(),
        each.version(),
        each.schema(),
        each.at(),
        each.seconds(),
        each.rates(),
        each.means(),
        each.together());
  }
}
