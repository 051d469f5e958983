package dev.synod.deployment.migration;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where a database is. Its hosts are safe in shells and settings; its name is any text.
 *
 * @param database empty for Redis
 */
record ServerAddress(List<Host> hosts, String database) {

  static final int POSTGRESQL_PORT = 5432;
  private static final int REDIS_PORT = 6379;

  private static final Pattern POSTGRESQL =
      Pattern.compile("jdbc:postgresql://([^/]+)/((?:[^%?]|%[0-9A-Fa-f]{2}){1,200})");
  private static final Pattern REDIS = Pattern.compile("rediss?://([^/,]+)/?\\d*");
  private static final Pattern HOST =
      Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]*)(?::([0-9]{1,5}))?");

  record Host(String name, int port) {}

  ServerAddress {
    hosts = List.copyOf(hosts);
  }

  /** Empty unless the URL names its servers by names or IPv4 addresses, and its database. */
  static Optional<ServerAddress> of(String url) {
    Matcher postgresql = POSTGRESQL.matcher(url);
    if (postgresql.matches()) {
      String database = URLDecoder.decode(postgresql.group(2), StandardCharsets.UTF_8);
      // pg_dump refuses such names.
      return database.chars().anyMatch(Character::isISOControl)
          ? Optional.empty()
          : of(postgresql.group(1), POSTGRESQL_PORT, database);
    }
    Matcher redis = REDIS.matcher(url);
    return redis.matches() ? of(redis.group(1), REDIS_PORT, "") : Optional.empty();
  }

  private static Optional<ServerAddress> of(String servers, int usualPort, String database) {
    List<Host> hosts = new ArrayList<>();
    for (String server : servers.split(",", -1)) {
      Matcher host = HOST.matcher(server);
      if (!host.matches()) {
        return Optional.empty();
      }
      String port = host.group(2);
      hosts.add(new Host(host.group(1), port == null ? usualPort : Integer.parseInt(port)));
    }
    return Optional.of(new ServerAddress(hosts, database));
  }

  /** The same database on other servers of PostgreSQL. */
  ServerAddress on(List<String> servers) {
    return new ServerAddress(
        servers.stream().map(name -> new Host(name, POSTGRESQL_PORT)).toList(), database);
  }

  /** The same database on these servers and further ones. */
  ServerAddress and(ServerAddress other) {
    List<Host> all = new ArrayList<>(hosts);
    all.addAll(other.hosts);
    return new ServerAddress(all, database);
  }

  Host first() {
    return hosts.getFirst();
  }

  /** Whether other machines cannot use it. */
  boolean isLocal() {
    return first().name().equals("localhost") || first().name().startsWith("127.0.");
  }

  /** The keywords by which libpq finds the primary. */
  String keywords() {
    return "host=%s port=%s%s"
        .formatted(
            hosts.stream().map(Host::name).collect(Collectors.joining(",")),
            hosts.stream().map(host -> "" + host.port()).collect(Collectors.joining(",")),
            hosts.size() == 1 ? "" : " target_session_attrs=read-write");
  }

  /** The URL by which the JDBC driver finds the server that allows writes. */
  String url() {
    return "jdbc:postgresql://%s/%s?targetServerType=primary"
        .formatted(
            hosts.stream()
                .map(host -> host.name() + ":" + host.port())
                .collect(Collectors.joining(",")),
            URLEncoder.encode(database, StandardCharsets.UTF_8));
  }
}
