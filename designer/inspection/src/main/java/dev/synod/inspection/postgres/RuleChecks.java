package dev.synod.inspection.postgres;

import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.Names;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.util.List;

/** Checks of constraints that are declared but may not hold. */
final class RuleChecks {

  private static final int FIRST_WITH_VERSIONS_OF_DATABASES = 15;

  private RuleChecks() {}

  static List<Check<ReadingSession>> of(int major) {
    return major < FIRST_WITH_VERSIONS_OF_DATABASES
        ? List.of(NOT_ENFORCED, NO_KEY, SORT_ORDER_WITHOUT_VERSIONS)
        : List.of(NOT_ENFORCED, NO_KEY, SORT_ORDER);
  }

  static final Check<ReadingSession> NOT_ENFORCED =
      Check.ofRows(
          "constraints",
          "Rows that may violate a constraint",
          Danger.RULE,
          "a NOT VALID constraint, an invalid unique index, or a disabled trigger",
          "fix the rows, then validate the constraint or rebuild the index",
          """
          select 'constraint ' || conname || ' of ' || conrelid::regclass
            || case when to_jsonb(k) ->> 'conenforced' = 'false' then ' (NOT ENFORCED)'
              else ' (NOT VALID: only new rows are checked)' end as name
          from pg_constraint k where not convalidated and conrelid > 0
          union all
          select 'index ' || indexrelid::regclass from pg_index where not indisvalid and indisunique
          union all
          select 'trigger ' || tgname || ' of ' || tgrelid::regclass
          from pg_trigger where tgenabled = 'D'
          order by 1
          """,
          rows -> Names.none(rows, "all are enforced"));

  static final Check<ReadingSession> NO_KEY =
      Check.ofRows(
          "primary-keys",
          "Failing updates under logical replication",
          Danger.LIMIT,
          "a table without a primary key",
          "add a primary key before you upgrade with logical replication",
          """
          select c.oid::regclass::text as name from pg_class c
          join pg_namespace n on n.oid = c.relnamespace
          where relkind = 'r' and relreplident = 'd' and relpersistence = 'p' and c.oid >= 16384
            and n.nspname <> 'information_schema'
            and not exists (select from pg_index where indrelid = c.oid and indisprimary)
          order by 1
          """,
          rows -> Names.none(rows, "every table has a primary key"));

  /** A column or an index can name a collation other than the default of its database. */
  private static final String CHANGED_COLLATIONS =
      """
      select 'collation ' || collname || ': ' || collversion || ', now '
               || pg_collation_actual_version(oid) as name
      from pg_collation
      where case when oid in (select unnest(indcollation) from pg_index) and collprovider <> 'd'
                 then collversion <> pg_collation_actual_version(oid) end
      """;

  static final Check<ReadingSession> SORT_ORDER =
      Check.ofRows(
          "collations",
          "Collation version mismatch (unique indexes can miss duplicates)",
          Danger.RULE,
          "the recorded version differs from the system library's",
          "run REINDEX DATABASE, then refresh the version with ALTER DATABASE or ALTER COLLATION",
          """
          select datname || ': ' || datcollversion || ', now '
                   || pg_database_collation_actual_version(oid)
                   as name
          from pg_database where datcollversion <> pg_database_collation_actual_version(oid)
          union all
          """
              + CHANGED_COLLATIONS,
          rows -> Names.none(rows, "collation versions match"));

  /** Before version 15, PostgreSQL records no version for the default collation of a database. */
  static final Check<ReadingSession> SORT_ORDER_WITHOUT_VERSIONS =
      new Check<>(
          "collations",
          SORT_ORDER.cause(),
          SORT_ORDER.danger(),
          SORT_ORDER.threshold(),
          "check the indexes with amcheck after an operating system upgrade",
          RuleChecks::collationsWithoutVersions);

  private static Judgement collationsWithoutVersions(ReadingSession session) {
    List<Row> changed = session.ask(CHANGED_COLLATIONS);
    String locale =
        "select datcollate::text as locale from pg_database where datname = current_database()";
    // Only the C locale sorts without the system library.
    return changed.isEmpty() && !session.ask(locale).getFirst().text("locale").matches("C|POSIX")
        ? Judgement.unknown(
            "PostgreSQL 14 and earlier do not record the database's collation version")
        : Names.none(changed, "the C locale");
  }
}
