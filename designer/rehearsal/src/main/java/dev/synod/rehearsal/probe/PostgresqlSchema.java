package dev.synod.rehearsal.probe;

import dev.synod.rehearsal.machine.Machine;

/** Creates a database with the user's schema and the probe's table. */
public final class PostgresqlSchema {

  /**
   * The output of pg_dump refers to roles that it does not create, so they are created on demand.
   * Statements may contain passwords, and are kept out of the log and of error messages.
   */
  private static final String LOAD =
      """
      cd /tmp
      export PGUSER=postgres PGDATABASE="$(cat database)"
      export PGOPTIONS='-c log_statement=none -c log_min_error_statement=panic
        -c log_min_messages=fatal -c log_min_duration_statement=-1 -c client_min_messages=error
        -c synchronous_commit=local -c statement_timeout=0'
      sql() { runuser -u postgres -- psql -XqAt -v ON_ERROR_STOP=1 -v VERBOSITY=terse "$@"; }
      sql -d template1 -c "CREATE ROLE rehearsal LOGIN PASSWORD 'rehearsal'
        IN ROLE pg_read_all_data, pg_write_all_data"
      [ "$PGDATABASE" = postgres ] || runuser -u postgres -- createdb -O rehearsal
      until sql --single-transaction -f schema.sql > /dev/null 2> error; do
        role=$(sed -n 's/.*ERROR:  role "\\(.*\\)" does not exist$/\\1/p' error)
        [ -n "$role" ] || { sed "s/^psql:schema.sql:/line /; s/'.*/.../; q" error; exit 1; }
        echo 'CREATE ROLE :"role"' | sql -v role="$role"
      done
      sql -c 'SET search_path = public' -c '%s' -c 'GRANT ALL ON synod_rehearsal TO rehearsal'
      """;

  private PostgresqlSchema() {}

  /** Loads a schema, which may be empty, in one transaction. */
  public static void load(Machine primary, String database, String schema) {
    primary.put("/tmp/database", database);
    primary.put("/tmp/schema.sql", schema);
    primary.require("load the schema", LOAD.replace("%s", SqlSession.CREATE_TABLE));
  }
}
