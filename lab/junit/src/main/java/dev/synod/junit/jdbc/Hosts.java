package dev.synod.junit.jdbc;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a simulation off a shared server, which the configuration of an application often names.
 */
final class Hosts {
  static final String PROPERTY = "synod.jdbc.hosts";

  private static final Pattern SERVERS = Pattern.compile("^[^?;]*?//(?:[^/?]*@)?([^/?;]*)");
  private static final String LOCAL =
      "(?i)|localhost|127(\\.\\d+){3}|\\[?::1]?|host\\.docker\\.internal";

  private Hosts() {}

  /**
   * Rejects a JDBC URL that names another machine.
   *
   * @param allowed further hosts, separated by commas
   */
  static void requireDisposable(String url, String allowed) {
    Matcher servers = SERVERS.matcher(url);
    if (!servers.find()) {
      return;
    }
    for (String server : servers.group(1).split(",", -1)) {
      // Some versions of MariaDB's driver report address=(host=h)(port=p).
      String host = server.replaceFirst(":\\d+$", "").replaceFirst(".*\\(host=([^)]*).*", "$1");
      if (!host.matches(LOCAL)
          && Arrays.stream(allowed.split(","))
              .map(String::strip)
              .noneMatch(host::equalsIgnoreCase)) {
        throw new UncontrolledException(
            ("The database is on another host, %s. A simulation overwrites the data after each"
                 + " seed, including what other clients write. If the database is disposable, as a"
                 + " container in CI is, set -D%s=%1$s.")
                .formatted(host, PROPERTY));
      }
    }
  }
}
