package dev.synod.inspection.postgres;

import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.util.ArrayList;
import java.util.List;

/** Finds transaction IDs that run out, and what keeps vacuum from freezing old rows. */
final class Wraparound {

  static final String END_PREPARED =
      "resolve the prepared transaction with COMMIT PREPARED or ROLLBACK PREPARED, as its"
          + " coordinator decided";

  private static final long WARNING_AGE = 1_000_000_000;

  /** PostgreSQL's own last resort, vacuum_failsafe_age, follows at 1.6 billion. */
  private static final long CRITICAL_AGE = 1_500_000_000;

  /** The server assigns no more IDs once three million are left. */
  private static final long STOP_AGE = Integer.MAX_VALUE - 3_000_000L;

  private static final String OLDEST =
      """
      select datname::text as name, age(datfrozenxid) >= mxid_age(datminmxid) as of_transactions,
        greatest(age(datfrozenxid), mxid_age(datminmxid))::int8 as age,
        current_setting('autovacuum')::bool as autovacuum,
        array(select gid from pg_prepared_xacts
          where age(transaction) > 1e8 or prepared < now() - interval '10 min') as prepared,
        array(select slot_name::text from pg_replication_slots
          where greatest(age(xmin), age(catalog_xmin)) > 1e8) as slots,
        array(select pid::text from pg_stat_activity where backend_type = 'client backend'
          and greatest(age(backend_xid), age(backend_xmin)) > 1e8
          and xact_start < now() - interval '10 min') as sessions
      from pg_database order by 3 desc limit 1
      """;

  /** The last checkpoint is the only earlier reading of the counter that the server keeps. */
  private static final String RATE =
      """
      select (86400.0 * age(split_part(next_xid, ':', 2)::xid)
        / extract(epoch from now() - checkpoint_time))::float8 as daily
      from pg_control_checkpoint() where checkpoint_time < now() - interval '10 s'
      """;

  static final Check<ReadingSession> CHECK =
      new Check<>(
          "wraparound",
          "Transaction ID wraparound",
          Danger.LIMIT,
          "age over 1 billion (writes stop at 2.1 billion)",
          "end old transactions, drop stale slots, and vacuum the oldest tables",
          session ->
              judge(
                  session.ask(OLDEST).getFirst(),
                  session.askIfPossible(RATE).stream()
                      .mapToDouble(row -> row.number("daily"))
                      .sum()));

  static final Check<ReadingSession> AUTOVACUUM =
      Check.ofRows(
          "autovacuum",
          "Table bloat and emergency vacuums",
          Danger.LIMIT,
          "autovacuum or track_counts is off",
          "turn autovacuum and track_counts on",
          """
          select name || ' off' as name from pg_settings
          where name in ('autovacuum', 'track_counts') and setting = 'off'
          """,
          rows -> Names.none(rows, "autovacuum on"));

  private Wraparound() {}

  static Judgement judge(Row oldest, double idsPerDay) {
    long age = oldest.count("age");
    String measured = "%s: age %,d million".formatted(oldest.text("name"), age / 1_000_000);
    if (age <= WARNING_AGE) {
      return Judgement.of(false, measured);
    }
    // A rate that would last for years says only that the server is idle at the moment.
    double left = (STOP_AGE - age) / idsPerDay;
    Double days = oldest.is("of_transactions") && left > 0 && left < 3_650 ? left : null;
    return Judgement.of(
            true,
            days == null
                ? measured
                : "%s, %,.0f IDs/day since the last checkpoint".formatted(measured, idsPerDay))
        .failing(age >= STOP_AGE ? Urgency.NOW : Urgency.Soon.exhausted(days, age >= CRITICAL_AGE))
        .withRemedy(remedy(oldest));
  }

  private static String remedy(Row oldest) {
    List<String> steps = new ArrayList<>();
    steps.addAll(step(END_PREPARED, oldest.list("prepared")));
    steps.addAll(step("advance or drop the replication slot", oldest.list("slots")));
    steps.addAll(step("end the session with pg_terminate_backend", oldest.list("sessions")));
    if (!oldest.is("autovacuum")) {
      steps.add("turn autovacuum on");
    }
    steps.add("run vacuumdb --all as a superuser");
    return String.join("; then ", steps);
  }

  private static List<String> step(String action, List<String> subjects) {
    return subjects.isEmpty()
        ? List.of()
        : List.of("%s (%s)".formatted(action, Names.some(subjects)));
  }
}
