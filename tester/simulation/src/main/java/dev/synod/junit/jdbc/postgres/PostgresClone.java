package dev.synod.junit.jdbc.postgres;

import dev.synod.core.sql.Tokens;
import dev.synod.junit.jdbc.clone.Clone;
import dev.synod.junit.jdbc.clone.CloneNames;
import dev.synod.junit.jdbc.clone.DatabaseLinks;
import dev.synod.junit.jdbc.clone.Disposable;
import dev.synod.junit.jdbc.driver.ConnectionFilter;
import dev.synod.junit.jdbc.driver.UncontrolledException;
import dev.synod.junit.jdbc.server.Control;
import dev.synod.junit.jdbc.server.Hikari;
import dev.synod.junit.jdbc.server.Login;
import dev.synod.junit.jdbc.server.Product;
import dev.synod.junit.jdbc.server.Session;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a PostgreSQL database on the same server.
 *
 * <p>The source serves as a template if nobody else is connected to it. Otherwise, {@link
 * PostgresCopy} rebuilds it. From before its creation until it is dropped, a clone has a session
 * whose {@code application_name} is the clone's name, so one without such a session is abandoned.
 */
public final class PostgresClone implements Clone {

  private static final String INSUFFICIENT_PRIVILEGE = "42501";
  private static final String OBJECT_IN_USE = "55006";
  private static final int FEW_POLLS = 10;
  private static final int MANY_POLLS = 200;

  private static final String SESSION =
      """
      select set_config(name, '0', false) from pg_settings where name in ('statement_timeout',
        'idle_session_timeout', 'idle_in_transaction_session_timeout', 'transaction_timeout',
        'default_transaction_read_only', 'jit', 'row_security')
      """;

  private static final String UNUSED =
      """
      select datname from pg_database d where pg_has_role(datdba, 'usage') and not exists
        (select from pg_stat_activity a where d.datname in (a.datname, a.application_name))
      """;

  private static final String PROTECTED =
      """
      select format('%s.%I', relnamespace::regnamespace, relname) from pg_class
      where relrowsecurity and row_security_active(oid) or not has_table_privilege(oid, 'select')
      """;

  private static final String OTHERS =
      """
      select 1 from pg_stat_activity
      where datname = current_database() and pid <> pg_backend_pid() and usesysid is not null
      """;

  /**
   * The query for the encoding and locale clauses of {@code CREATE DATABASE}. The columns for
   * locales differ between versions.
   */
  private static final String LOCALE =
      """
      select concat(format(' encoding %L lc_collate %L lc_ctype %L',
          pg_encoding_to_char(encoding), datcollate, datctype),
        case j ->> 'datlocprovider' when 'c' then ' locale_provider libc'
          when 'i' then ' locale_provider icu icu_locale '
          when 'b' then ' locale_provider builtin builtin_locale ' end,
        quote_literal(coalesce(j ->> 'datlocale', j ->> 'daticulocale')),
        ' icu_rules ' || quote_literal(j ->> 'daticurules'))
      from pg_database d, to_jsonb(d) j where datname = current_database()
      """;

  /**
   * The query for the statements that give a clone the properties of its source. A template passes
   * on neither its owner, nor its privileges, nor its settings. FROM CURRENT preserves the quoting
   * of lists such as the search path.
   */
  private static final String PROPERTIES =
      """
      with d as (select *, ?::text as clone from pg_database where datname = current_database())
      select format('alter database %I owner to %s', clone, datdba::regrole), 1 from d
      where pg_has_role(datdba, 'usage')
      union all
      select format('revoke all on database %I from public', clone), 2 from d
      where datacl is not null
      union all
      select format('grant %s on database %I to %s', privilege_type, clone,
        case grantee when 0 then 'public' else grantee::regrole::text end), 3
      from d, aclexplode(datacl)
      union all
      select format('select set_config(%L, %L, true); alter %s database %I set %1$I from current',
        split_part(s, '=', 1), substr(s, strpos(s, '=') + 1),
        'role ' || nullif(setrole, 0)::regrole || ' in', clone), 4
      from d join pg_db_role_setting on setdatabase = d.oid, unnest(setconfig) s
      where setrole = 0 or pg_has_role(session_user, setrole, 'usage') order by 2
      """;

  /** The ways out of a database: a caveat, the statement that closes the way, and its name. */
  private static final String LINKS =
      """
      select format('the foreign tables of the server %I, which the clone cannot reach', s.srvname),
        (select string_agg(format('drop user mapping for %I server %I', usename, m.srvname), ';')
          from pg_user_mappings m where srvid = s.oid),
        format('the foreign server %I', s.srvname)
      from pg_foreign_server s join pg_foreign_data_wrapper w on w.oid = srvfdw
      where fdwname <> 'file_fdw'
      union all
      select 'calls of dblink, which the clone lacks', 'drop extension dblink cascade',
        'the extension dblink'
      from pg_extension where extname = 'dblink'
      """;

  private final Login login;
  private final String name = CloneNames.next();

  /** The session that marks the clone as in use; null until {@link #create} is called. */
  private @Nullable Control owner;

  public PostgresClone(Login login) {
    this.login = login;
  }

  @Override
  public String name() {
    return name;
  }

  /** Returns the foreign servers and extensions through which a database can reach another. */
  public static DatabaseLinks findLinks(Control database) throws SQLException {
    return new DatabaseLinks(
        database.rows(LINKS).stream().map(link -> link.get(2)).toList(), List.of());
  }

  @Override
  public List<String> create(DataSource source, String original) throws SQLException {
    Control from = new Control(login.connect(original));
    owner = from;
    from.execute(SESSION + "; set lock_timeout = '30s'; set application_name = " + name);
    if (from.rows("select from pg_roles where rolname = current_user and (rolcreatedb or rolsuper)")
        .isEmpty()) {
      throw new SQLException(
          "the user %s may not create databases (an administrator can allow it with: %s;)%s"
              .formatted(
                  login.user,
                  from.value("select format('ALTER ROLE %I CREATEDB', current_user)"),
                  from.rows(PROTECTED).isEmpty() ? "" : ". " + Login.OTHER_USER));
    }
    // The engine counts the rows that policies hide, on the clone.
    List<String> visible = new ArrayList<>(Product.POSTGRESQL.tables(from));
    visible.removeAll(from.column(PROTECTED));
    from.checkSize(visible);
    dropAbandoned(from);
    if (!copyFiles(from, source, FEW_POLLS)) {
      from.execute("create database " + name + " template template0" + from.value(LOCALE));
      try {
        return finish(from, true);
      } catch (SQLException failure) {
        from.execute("drop database " + name);
        if (!copyFiles(from, source, MANY_POLLS)) {
          throw failure;
        }
      }
    }
    return finish(from, false);
  }

  private List<String> finish(Control from, boolean empty) throws SQLException {
    List<String> caveats = new ArrayList<>();
    for (String statement : from.column(PROPERTIES, name)) {
      PostgresData.inTransaction(from, () -> from.execute(statement));
    }
    try (Connection connection = login.connect(name)) {
      Control to = new Control(connection);
      to.execute(SESSION);
      if (empty) {
        caveats.addAll(new PostgresCopy(from, to).run());
      }
      for (List<String> link : to.rows(LINKS)) {
        caveats.add(link.get(0));
        to.execute(link.get(1));
      }
    }
    if (!from.rows(OTHERS + " and backend_xid is not null").isEmpty()) {
      caveats.add(UNCOMMITTED);
    }
    return caveats;
  }

  private static void dropAbandoned(Control control) throws SQLException {
    for (String unused : control.column(UNUSED)) {
      try {
        if (CloneNames.isOurs(unused)) {
          control.execute("drop database if exists " + unused);
        }
      } catch (SQLException inUse) {
        // Someone has connected since the query. A later test tries again.
      }
    }
  }

  /**
   * Clones the database as a template, and returns false if that is not possible. The server would
   * wait five seconds for other sessions, and admit no new ones meanwhile.
   */
  private boolean copyFiles(Control from, DataSource source, int polls) throws SQLException {
    if (Disposable.isContainer(source)) {
      // Closing the connections of the pool would stop the server.
      return false;
    }
    Session.Action refill = Hikari.stopFilling(source);
    try {
      if (!becomesUnused(from, source, polls)) {
        return false;
      }
      from.execute(
          "create database "
              + name
              + " template "
              + from.value("select quote_ident(current_database())"));
      return true;
    } catch (SQLException failure) {
      if (List.of(OBJECT_IN_USE, INSUFFICIENT_PRIVILEGE)
          .contains(String.valueOf(failure.getSQLState()))) {
        return false;
      }
      throw failure;
    } finally {
      refill.run();
    }
  }

  /**
   * Returns whether all other sessions leave the database within this many polls. A session is
   * still listed for a moment after its client has closed it.
   */
  private static boolean becomesUnused(Control control, DataSource source, int polls)
      throws SQLException {
    for (int poll = 0; poll < polls; poll++) {
      int others = control.rows(OTHERS).size();
      if (others == 0) {
        return true;
      }
      if (others <= Hikari.idleConnections(source)) {
        Hikari.closeIdleConnections(source);
      }
      control.execute("select pg_sleep(0.01)");
    }
    return false;
  }

  @Override
  public Connection connect(Login client) throws SQLException {
    return new ConnectionFilter(PostgresClone::rejectDrop, (method, text) -> text)
        .apply(client.connect(name));
  }

  /**
   * Rejects {@code DROP DATABASE}, and returns any other statement unchanged. The server protects
   * only a session's own database, which is no longer the original.
   */
  private static String rejectDrop(String sql) {
    String lower = sql.toLowerCase(Locale.ROOT);
    if (lower.contains("drop") && lower.contains("database")) {
      Tokens tokens = new Tokens(sql, Tokens.Syntax.STANDARD);
      for (int index = 0; index < tokens.size(); index++) {
        boolean first = index == 0 || tokens.is(index - 1, ";");
        if (first && tokens.is(index, "drop") && tokens.is(index + 1, "database")) {
          throw new UncontrolledException(
              "DROP DATABASE would drop a real database, because the test runs on a clone. Drop the"
                  + " schemas or tables instead.");
        }
      }
    }
    return sql;
  }

  @Override
  public void drop() throws SQLException {
    if (owner != null) {
      try (Connection connection = owner.connection()) {
        new Control(connection).execute("drop database if exists " + name);
      }
    }
  }
}
