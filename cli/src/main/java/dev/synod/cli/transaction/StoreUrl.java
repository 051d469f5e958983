package dev.synod.cli.transaction;

import dev.synod.cli.terminal.BadInputException;
import java.sql.SQLException;
import java.util.Locale;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Opens databases by their JDBC URLs. */
final class StoreUrl {

  static final String VARIABLE = "SYNOD_STORE";

  private StoreUrl() {}

  /** A data source for the value of {@code --store}. */
  static DataSource store(String url) {
    return url.startsWith("jdbc:h2:")
        ? h2(url)
        : server("--store", url, ", jdbc:mysql: or jdbc:h2:");
  }

  /**
   * A data source for a database server.
   *
   * @param option the option with the URL, for messages
   * @param others further URL prefixes that the option accepts, for messages
   */
  static DataSource server(String option, String url, String others) {
    try {
      if (url.startsWith("jdbc:postgresql:")) {
        PGSimpleDataSource postgres = new PGSimpleDataSource();
        postgres.setURL(url);
        return postgres;
      }
      if (url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:")) {
        return new MariaDbDataSource(url.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:"));
      }
    } catch (IllegalArgumentException | SQLException failure) {
      throw failed(option, url, failure);
    }
    throw new BadInputException(
        "%s: found \"%s\", expected a URL that starts with jdbc:postgresql:, jdbc:mariadb:%s"
            .formatted(option, withoutSecrets(url), others));
  }

  static BadInputException failed(String option, String url, Exception failure) {
    return new BadInputException(
        "%s: %s: %s".formatted(option, withoutSecrets(url), reason(failure)));
  }

  /** Drivers put details on further lines, and an error message has only one. */
  static String reason(Exception failure) {
    return String.valueOf(failure.getMessage()).strip().replaceAll("\\s*\\R\\s*", " ");
  }

  /** Opens an H2 database. H2 accepts user and password outside of the URL only. */
  private static JdbcDataSource h2(String url) {
    JdbcDataSource h2 = new JdbcDataSource();
    StringBuilder rest = new StringBuilder();
    for (String part : url.split(";", -1)) {
      String upper = part.toUpperCase(Locale.ROOT);
      if (upper.startsWith("USER=")) {
        h2.setUser(part.substring("USER=".length()));
      } else if (upper.startsWith("PASSWORD=")) {
        h2.setPassword(part.substring("PASSWORD=".length()));
      } else {
        rest.append(part).append(';');
      }
    }
    h2.setURL(rest + "IFEXISTS=TRUE;WRITE_DELAY=0");
    return h2;
  }

  /** The URL without the parts that may have a password. */
  private static String withoutSecrets(String url) {
    return url.replaceFirst("[?;].*$", "").replaceFirst("//[^/@]*@", "//");
  }
}
