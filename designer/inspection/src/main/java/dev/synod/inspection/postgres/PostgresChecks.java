package dev.synod.inspection.postgres;

import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.ReadingSession;
import java.util.List;
import java.util.stream.Stream;

/** All questions to a PostgreSQL server. */
final class PostgresChecks {

  /** How managed services call the role that they give in place of a superuser. */
  static final String MANAGED =
      """
      (select count(*) > 0 from pg_roles
       where rolname in ('rds_superuser', 'cloudsqlsuperuser', 'azure_pg_admin')) as managed
      """;

  private PostgresChecks() {}

  /** The questions that a server of this major version can answer. */
  static List<Check<ReadingSession>> of(int major) {
    return Stream.of(
            DurabilityChecks.all(),
            ReplicationChecks.all(),
            LimitChecks.all(),
            RuleChecks.of(major))
        .flatMap(List::stream)
        .toList();
  }
}
