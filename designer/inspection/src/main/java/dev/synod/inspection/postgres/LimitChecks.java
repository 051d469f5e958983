package dev.synod.inspection.postgres;

import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Checks of resources that can run out. */
final class LimitChecks {

  private static final long GIGABYTE = 1L << 30;
  private static final double FULL_CONNECTIONS = 0.8;

  private LimitChecks() {}

  static List<Check<ReadingSession>> all() {
    return List.of(
        SLOTS,
        Wraparound.CHECK,
        Wraparound.AUTOVACUUM,
        GeneratedIds.CHECK,
        CONNECTIONS,
        OLD_TRANSACTION,
        PARTITIONS);
  }

  static final Check<ReadingSession> SLOTS =
      Check.ofRows(
          "replication-slots",
          "Abandoned replication slot filling the disk",
          Danger.LIMIT,
          "inactive, and over 1 GB behind or its WAL no longer reserved",
          "drop the slot with pg_drop_replication_slot('…') and set max_slot_wal_keep_size",
          """
          select slot_name::text as name, active, coalesce(wal_status, '') as status,
                 coalesce(pg_wal_lsn_diff(
                   case when pg_is_in_recovery() then pg_last_wal_replay_lsn()
                          else pg_current_wal_lsn() end, restart_lsn), 0)::int8 as bytes
          from pg_replication_slots order by bytes desc
          """,
          rows -> {
            List<Row> forgotten = rows.stream().filter(LimitChecks::isForgotten).toList();
            return forgotten.isEmpty()
                ? Judgement.of(false, Names.count(rows.size(), "slot"))
                : Judgement.of(
                    true,
                    "%s, %,d MB behind"
                        .formatted(
                            Names.list(forgotten), forgotten.getFirst().count("bytes") >> 20));
          });

  private static boolean isForgotten(Row slot) {
    boolean reserved = slot.text("status").matches("|reserved|extended");
    return !slot.is("active") && (slot.count("bytes") > GIGABYTE || !reserved);
  }

  static final Check<ReadingSession> CONNECTIONS =
      Check.ofRow(
          "connections",
          "Connection exhaustion",
          Danger.LIMIT,
          "80% of max_connections",
          "use a connection pooler such as PgBouncer",
          """
          select count(*) as used, current_setting('max_connections')::int as most,
            current_setting('superuser_reserved_connections')::int as reserved
          from pg_stat_activity
          where backend_type = 'client backend' or backend_type is null and datid is not null
          """,
          row ->
              Judgement.of(
                      row.count("used") >= FULL_CONNECTIONS * row.count("most"),
                      "%d of %d".formatted(row.count("used"), row.count("most")))
                  .failingNowIf(row.count("used") > row.count("most") - row.count("reserved")));

  /** Times of other sessions are empty without rights. */
  static final Check<ReadingSession> OLD_TRANSACTION =
      Check.ofRows(
          "long-transactions",
          "Long-running transaction blocking vacuum",
          Danger.LIMIT,
          "open for over 1 h, or prepared for over 10 min",
          "end the transaction",
          """
          select 'session ' || pid as name, false as prepared, state is null as hidden,
                 coalesce(extract(epoch from now() - xact_start), 0)::float8 as seconds
          from pg_stat_activity where backend_type = 'client backend' or backend_type is null
          union all
          select 'prepared transaction ' || gid, true, false,
                 extract(epoch from now() - prepared)::float8 from pg_prepared_xacts
          order by seconds desc
          """,
          rows -> {
            List<Row> old = rows.stream().filter(LimitChecks::isOld).toList();
            if (!old.isEmpty()) {
              Duration age = Duration.ofSeconds(old.getFirst().count("seconds"));
              return Judgement.of(
                      true, "%s, open for %d min".formatted(Names.list(old), age.toMinutes()))
                  .withRemedy(ending(old));
            }
            return rows.stream().anyMatch(row -> row.is("hidden"))
                ? Judgement.unknown("the role lacks pg_monitor")
                : Judgement.of(
                    false,
                    "oldest transaction open for %d s"
                        .formatted(rows.isEmpty() ? 0 : rows.getFirst().count("seconds")));
          });

  /** No timeout and no restart ends a prepared transaction. */
  private static String ending(List<Row> transactions) {
    return transactions.stream()
        .map(row ->
            row.is("prepared")
                ? Wraparound.END_PREPARED
                : "end the session with pg_terminate_backend, and set"
                    + " idle_in_transaction_session_timeout")
        .distinct()
        .collect(Collectors.joining("; "));
  }

  private static boolean isOld(Row transaction) {
    return transaction.number("seconds") > (transaction.is("prepared") ? 600 : 3_600);
  }

  static final Check<ReadingSession> PARTITIONS =
      Check.ofRows(
          "partitions",
          "Missing partitions for future rows",
          Danger.LIMIT,
          "rows in the default partition, or fewer than two periods left",
          "schedule a job that creates partitions in advance",
          """
          select i.inhparent::regclass::text as name, c.relpartbound::text as bound,
                 c.relpartbound::text like '%:is_default true%' as fallback,
                 greatest(c.reltuples, s.n_live_tup, 0)::int8 as rows,
            (now() at time zone 'UTC')::date::text as today,
            (select relispartition from pg_class where oid = i.inhparent) as nested
          from pg_inherits i join pg_class c on c.oid = i.inhrelid
          left join pg_stat_user_tables s on s.relid = c.oid
          where c.relispartition and c.relkind in ('r', 'p', 'f')
          """,
          PartitionBounds::judge);
}
