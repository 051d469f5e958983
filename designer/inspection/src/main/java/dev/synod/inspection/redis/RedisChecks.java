package dev.synod.inspection.redis;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Row;
import java.util.List;

/** All questions to a Redis server. They are about one row: the values of {@code INFO}. */
final class RedisChecks {

  private static final double FULL_MEMORY = 0.8;

  private RedisChecks() {}

  static final Check<Row> RESTART =
      new Check<>(
          "A restart loses data",
          Danger.ALL_WRITES,
          "no append-only file",
          "appendonly yes",
          row ->
              Judgement.of(
                  row.text("aof_enabled").equals("0"),
                  row.text("aof_enabled").equals("0")
                      ? "snapshots only, %s changes since the last"
                          .formatted(row.text("rdb_changes_since_last_save"))
                      : "an append-only file"));

  static final Check<Row> LAST_SECOND =
      new Check<>(
          "A crash loses the last second of writes",
          Danger.LAST_WRITES,
          "appendfsync not always",
          "appendfsync always, which is slower; or keep other data elsewhere",
          row ->
              row.has("appendfsync")
                  ? Judgement.of(
                      !row.text("appendfsync").equals("always"),
                      "appendfsync " + row.text("appendfsync"))
                  : Judgement.unknown("no right to read the settings"));

  static final Check<Row> NO_REPLICA =
      new Check<>(
          "The loss of the server stops all work until it is back",
          Danger.OUTAGE,
          "no replica",
          "add a replica, and Sentinel or Cluster for a failover",
          row ->
              row.text("role").equals("slave")
                  ? Judgement.unknown(Finding.OF_THE_PRIMARY)
                  : Judgement.of(
                      row.text("connected_slaves").equals("0"),
                      row.text("connected_slaves") + " replicas"));

  static final Check<Row> FAILOVER =
      new Check<>(
          "A failover loses acknowledged writes",
          Danger.LAST_WRITES,
          "always: replicas are asynchronous",
          "keep data that must not be lost in another database",
          row -> Judgement.of(true, row.text("connected_slaves") + " replicas"));

  static final Check<Row> UNBOUNDED =
      new Check<>(
          "What a failover loses has no limit",
          Danger.ALL_WRITES,
          "no replica, or min-replicas-to-write 0",
          "min-replicas-to-write 1, with a min-replicas-max-lag",
          row -> {
            if (row.text("role").equals("slave")) {
              return Judgement.unknown(Finding.OF_THE_PRIMARY);
            }
            String least = row.text("min-replicas-to-write");
            return least.isEmpty()
                ? Judgement.unknown("no right to read the settings")
                : Judgement.of(
                    row.text("connected_slaves").equals("0") || least.equals("0"),
                    "%s replicas, min-replicas-to-write %s"
                        .formatted(row.text("connected_slaves"), least));
          });

  static final Check<Row> EVICTION =
      new Check<>(
          "Data that do not expire are evicted when memory is full",
          Danger.ALL_WRITES,
          "an allkeys policy, and keys without expiry",
          "keep caches and data on separate servers",
          row -> {
            boolean any = row.text("maxmemory_policy").startsWith("allkeys");
            boolean limited = !row.text("maxmemory").equals("0");
            return Judgement.of(
                any && limited && row.count("lasting") > 0,
                "%s, %,d keys without expiry"
                    .formatted(row.text("maxmemory_policy"), row.count("lasting")));
          });

  static final Check<Row> FULL =
      new Check<>(
          "Memory runs out, and writes are refused",
          Danger.LIMIT,
          "80 % of maxmemory without eviction",
          "more memory, or expiry for what is a cache",
          row -> {
            double most = Double.parseDouble(row.text("maxmemory"));
            double used = Double.parseDouble(row.text("used_memory"));
            return Judgement.of(
                most > 0
                    && used > FULL_MEMORY * most
                    && row.text("maxmemory_policy").equals("noeviction"),
                most == 0
                    ? "%,.0f MB used, no limit".formatted(used / 1e6)
                    : "%,.0f of %,.0f MB".formatted(used / 1e6, most / 1e6));
          });

  static final List<Check<Row>> ALL =
      List.of(RESTART, LAST_SECOND, NO_REPLICA, FAILOVER, UNBOUNDED, EVICTION, FULL);
}
