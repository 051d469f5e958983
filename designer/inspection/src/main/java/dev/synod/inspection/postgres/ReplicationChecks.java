package dev.synod.inspection.postgres;

import static dev.synod.inspection.postgres.PostgresChecks.MANAGED;

import dev.synod.inspection.server.Finding;
import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the loss of a server costs, by its standbys. */
final class ReplicationChecks {

  /** How far a standby may be behind with what it has received. */
  private static final long MOST_BYTES_NOT_APPLIED = 16 << 20;

  /** The number before the names, such as 2 in {@code ANY 2 (a, b, c)}. */
  private static final Pattern REQUIRED =
      Pattern.compile("^\\s*(?:FIRST|ANY)?\\s*(\\d+)\\s*\\(.*", Pattern.CASE_INSENSITIVE);

  private ReplicationChecks() {}

  static List<Check<ReadingSession>> all() {
    return List.of(NO_STANDBY, NO_SYNCHRONOUS, BLOCKING, NOT_APPLIED, PAUSED);
  }

  /** Without rights, the rows are there, but their states are empty. */
  private static final String STANDBYS =
      """
      select count(*) as senders, count(state) as visible,
             count(*) filter (where state = 'streaming') as standbys,
             count(*) filter (where state = 'streaming'
                              and sync_state in ('sync', 'quorum', 'potential')) as candidates,
             coalesce(max(extract(epoch from flush_lag)), 0)::float8 as lag,
             coalesce(max(pg_wal_lsn_diff(flush_lsn, replay_lsn)), 0)::int8 as waiting,
             current_setting('synchronous_standby_names') as required,
             pg_is_in_recovery() as standby,
      """
          + MANAGED
          + " from pg_stat_replication";

  static final Check<ReadingSession> NO_STANDBY =
      Check.ofRow(
          "The loss of the server stops all work until a backup is restored",
          Danger.OUTAGE,
          "no standby",
          "add a standby",
          STANDBYS,
          ofPrimary(row -> Judgement.of(row.count("standbys") == 0, count(row))));

  static final Check<ReadingSession> NO_SYNCHRONOUS =
      Check.ofRow(
          "The loss of the server loses acknowledged writes",
          Danger.LAST_WRITES,
          "no synchronous standby",
          "have a standby, and name it in synchronous_standby_names",
          STANDBYS,
          ofPrimary(row ->
              Judgement.of(
                  row.count("candidates") == 0,
                  row.count("standbys") == 0
                      ? "no standby: all since the last backup"
                      : "%s, none synchronous, %.0f ms behind"
                          .formatted(count(row), 1_000 * row.number("lag")))));

  static final Check<ReadingSession> BLOCKING =
      Check.ofRow(
          "The loss of a standby stops all writes",
          Danger.OUTAGE,
          "as many synchronous standbys as required",
          "one more standby, or require fewer: ANY 1 (a, b)",
          STANDBYS,
          ofPrimary(row -> {
            int required = required(row.text("required"));
            return required == 0
                ? Judgement.of(false, "no synchronous standby is required")
                : Judgement.of(
                    row.count("candidates") <= required,
                    "%d required, %d there".formatted(required, row.count("candidates")));
          }));

  static final Check<ReadingSession> NOT_APPLIED =
      Check.ofRow(
          "A standby receives changes, but does not apply them",
          Danger.LIMIT,
          "over 16 MB received and not applied",
          "read the standby's log; max_connections and similar settings may be lower than here",
          STANDBYS,
          ofPrimary(row ->
              Judgement.of(
                  row.count("waiting") > MOST_BYTES_NOT_APPLIED,
                  "%,d MB not applied".formatted(row.count("waiting") >> 20))));

  static final Check<ReadingSession> PAUSED =
      Check.ofRow(
          "This standby has stopped applying changes",
          Danger.LIMIT,
          "replay paused",
          "select pg_wal_replay_resume(), and read the server's log",
          """
          select pg_is_in_recovery() as standby,
                 case when pg_is_in_recovery() then pg_is_wal_replay_paused() end as paused
          """,
          row ->
              Judgement.of(
                  row.is("paused"),
                  !row.is("standby")
                      ? "this is no standby"
                      : row.is("paused") ? "paused" : "replaying"));

  private static String count(Row row) {
    long standbys = row.count("standbys");
    return standbys == 0 ? "no standby" : standbys == 1 ? "1 standby" : standbys + " standbys";
  }

  /** Only the primary of a system knows its standbys, and a managed service does not show them. */
  private static Function<Row, Judgement> ofPrimary(Function<Row, Judgement> judge) {
    return row -> {
      if (row.is("standby")) {
        return Judgement.unknown(Finding.OF_THE_PRIMARY);
      }
      if (row.is("managed") && row.count("standbys") == 0) {
        return Judgement.unknown("the cloud keeps copies; its console shows them");
      }
      return row.count("visible") < row.count("senders")
          ? Judgement.unknown("the role lacks the right pg_monitor")
          : judge.apply(row);
    };
  }

  /** How many standbys must confirm a commit. */
  static int required(String names) {
    Matcher matcher = REQUIRED.matcher(names);
    return names.isBlank() ? 0 : matcher.matches() ? Integer.parseInt(matcher.group(1)) : 1;
  }
}
