package dev.synod.spring.replica;

import com.zaxxer.hikari.HikariConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The JDBC URL of a replica. Any parameter that is not known to be harmless may change results, so
 * it must have the primary's value.
 *
 * @param text the URL as configured
 */
record ReplicaUrl(String text) {

  /** The parameters that only decide which server is reached, and how. Each URL has its own. */
  private static final Pattern OWN =
      Pattern.compile(
          String.join(
              "|",
              // The choice of a server
              "(?i)(pg)?(host|port)|targetServerType|loadBalance.*|hostRecheckSeconds|cloudSql.*",
              "ipTypes|retriesAllDown|autoReconnect|failOverReadOnly|galeraAllowedState",
              "localSocket.*|pipe|unixSocket.*|socksProxy.*",
              // The transport and the authentication
              "ssl.*|(use|require)SSL|serverSslCert|disableSslHostnameVerification|tls.*|gss.*",
              "(trustServer|verifyServer)Certificate|enabled(Ssl|Tls).*|.*(key|trust)Store.*",
              "channelBinding|allowPublicKeyRetrieval|serverRsaPublicKeyFile|socketFactory.*",
              "authenticationPluginClassName|tcp.*|.*Timeout|useCompression",
              // Costs, and settings that matter only for writes
              "ApplicationName|connectionAttributes|assumeMinServerVersion|disableSessionTracking",
              "prepareThreshold|preparedStatementCache.*|(cache|useServer)PrepStmts",
              "prepStmtCache.*|default(Row)?FetchSize|reWriteBatched.*|readOnly(Mode)?"));

  private static final Pattern OF_HOST =
      Pattern.compile("(?<user>[^/,\\[:@]+)(?::[^/,@]*)?@|(?<=[(,])(?<key>[\\w.]+)=[^(),]*");

  /** The assignments with which a URL of MariaDB or MySQL makes sure that it has the primary. */
  private static final List<String> PRIMARY_CHECKS =
      List.of(
          "initSql=START TRANSACTION READ WRITE;COMMIT",
          "sessionVariables=group_replication_consistency='BEFORE'");

  /** Returns the host, port and database, without any credentials. */
  String name() {
    return text.replaceFirst("[?;].*", "")
        .replaceFirst("^.*?//(.*@)?", "")
        .replaceAll("(?<=[(,]password=)[^(),]*", "");
  }

  /** Returns this URL with the parameters of the primary's URL that can change results. */
  String completedFrom(HikariConfig primary) throws UnroutableException {
    String driver = driverOf(primary.getJdbcUrl());
    if (!driverOf(text).equals(driver)) {
      throw new UnroutableException(
          "the primary's URL selects the driver %s, and that of replica '%s' selects %s"
              .formatted(driver, name(), driverOf(text)),
          "begin the replica's URL with " + driver);
    }
    if (!settingsOfHostsIn(text).equals(settingsOfHostsIn(primary.getJdbcUrl()))) {
      throw new UnroutableException(
          "the hosts of the primary and of replica '%s' have other users or settings in their URLs"
              .formatted(name()),
          "move these to the pool, or to parameters after the '?'");
    }
    Map<String, String> inherited = sharedParametersOf(primary.getJdbcUrl());
    for (Map.Entry<String, String> own : sharedParametersOf(text).entrySet()) {
      String key = own.getKey();
      Object ofPool =
          key.equals("user") && primary.getUsername() != null
              ? primary.getUsername()
              : primary.getDataSourceProperties().get(key);
      String expected = Objects.requireNonNullElse(inherited.remove(key), key + "=" + ofPool);
      if (!key.equals("password") && !own.getValue().equals(expected)) {
        throw new UnroutableException(
            ("the parameter '%s' in the URL of replica '%s' differs from the primary's, and can"
                    + " change results")
                .formatted(key, name()),
            "remove the parameter from the replica's URL, or give the primary's URL the same"
                + " value");
      }
    }
    String separator = text.contains("?") ? "&" : "?";
    return inherited.isEmpty() ? text : text + separator + String.join("&", inherited.values());
  }

  /**
   * Returns what MySQL's syntax sets for single hosts, as in {@code user@host} or {@code (a=b)}.
   */
  private static Set<String> settingsOfHostsIn(String url) {
    return OF_HOST
        .matcher(url.replaceFirst("\\?.*", ""))
        .results()
        .filter(it -> it.group("key") == null || !isOwn(it.group("key")))
        .map(it -> Objects.requireNonNullElse(it.group("user"), it.group()))
        .collect(Collectors.toSet());
  }

  private static boolean isOwn(String keyOfHost) {
    return OWN.matcher(keyOfHost).matches()
        || List.of("type", "address", "password").contains(keyOfHost);
  }

  /** Returns a prefix such as {@code jdbc:p6spy:postgresql}, without the mode of failover. */
  private static String driverOf(String url) {
    return url.replaceFirst(
        "(:(sequential|failover|loadbalance|load-balance)[a-z-]*)?:?[/?].*", "");
  }

  /** Returns each assignment, such as {@code user=shop}, by the name of its parameter. */
  private static Map<String, String> sharedParametersOf(String url) {
    Map<String, String> assignments = new LinkedHashMap<>();
    String query = url.contains("?") ? url.substring(url.indexOf('?') + 1) : "";
    for (String assignment : query.split("&", -1)) {
      String key = assignment.split("=", 2)[0];
      if (!key.isEmpty() && !OWN.matcher(key).matches() && !PRIMARY_CHECKS.contains(assignment)) {
        assignments.put(key, assignment);
      }
    }
    return assignments;
  }
}
