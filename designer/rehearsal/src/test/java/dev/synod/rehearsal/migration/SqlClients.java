package dev.synod.rehearsal.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A service with a client for each of two tenants. Each transaction makes an order with a number of
 * its own, writes to a table without a key, and counts itself in two tables. It also reads whether
 * the last acknowledged order is there.
 */
final class SqlClients {

  /** The tenant that moves, where tenants do. */
  static final String MOVING = "o'b,\"x\"";

  static final String STAYING = "other";

  private static final String ORDERS = "\"Or'ders \"\"; DROP TABLE x; --\"";

  private final String from;
  private final Map<String, List<String>> urls = new ConcurrentHashMap<>();
  private final Map<String, Set<Long>> acknowledged = new TreeMap<>();
  private final Map<String, AtomicLong> failures = new TreeMap<>();
  private final Queue<String> mistakes = new ConcurrentLinkedQueue<>();
  private final AtomicLong longestPauseMillis = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean stopped;

  /**
   * Begins to call.
   *
   * @param from the address of the clients
   */
  SqlClients(String from, String url) {
    this.from = from;
    for (String tenant : List.of(MOVING, STAYING)) {
      urls.put(tenant, List.of(url));
      acknowledged.put(tenant, ConcurrentHashMap.newKeySet());
      failures.put(tenant, new AtomicLong());
    }
    urls.keySet().forEach(it -> threads.add(Thread.ofPlatform().daemon().start(() -> call(it))));
  }

  /** Gives a tenant's client addresses, which it tries in turn after each failure. */
  void use(String tenant, String... addresses) {
    urls.put(tenant, List.of(addresses));
  }

  long failures(String tenant) {
    return failures.get(tenant).get();
  }

  /** Waits until some more writes of each tenant are acknowledged. */
  void awaitWrites() {
    acknowledged.forEach((tenant, numbers) -> {
      int before = numbers.size();
      Site.await("writes of " + tenant, () -> numbers.size() > before + 10);
    });
  }

  private Connection connect(String url) throws SQLException {
    Properties properties = new Properties();
    properties.putAll(Map.of("user", "app", "password", "secret", "localSocketAddress", from));
    properties.putAll(Map.of("connectTimeout", "3", "socketTimeout", "30"));
    return DriverManager.getConnection(url, properties);
  }

  private void call(String tenant) {
    String literal = tenant.replace("'", "''");
    long number = 0;
    long last = 0;
    long lastNanos = System.nanoTime();
    for (int turn = 0; !stopped; turn++) {
      List<String> addresses = urls.get(tenant);
      try (Connection connection = connect(addresses.get(turn % addresses.size()));
          Statement statement = connection.createStatement()) {
        while (!stopped && addresses.equals(urls.get(tenant))) {
          boolean seen = numbers(statement, ORDERS, "number", literal, last).contains(last);
          statement.execute(order(literal, ++number));
          if (last > 0 && !seen) {
            mistakes.add("a server that takes writes lacked order " + last + " of " + tenant);
          }
          last = number;
          acknowledged.get(tenant).add(number);
          longestPauseMillis.accumulateAndGet(
              (System.nanoTime() - lastNanos) / 1_000_000, Math::max);
          lastNanos = System.nanoTime();
          LockSupport.parkNanos(30_000_000);
        }
      } catch (SQLException failure) {
        failures.get(tenant).incrementAndGet();
        // Refused writes, lost connections and servers that stop or start are expected.
        if (!String.valueOf(failure.getSQLState()).matches("25006|08...|57P0.")) {
          mistakes.add(failure.getSQLState() + " " + failure.getMessage());
        }
        LockSupport.parkNanos(200_000_000);
      }
    }
  }

  private static String order(String tenant, long number) {
    return """
    WITH counted AS (UPDATE accounts SET orders = orders + 1 WHERE "ten ant" = '%1$s'),
      tallied AS (UPDATE sales.tally SET orders = orders + 1 WHERE "ten ant" = '%1$s'),
      logged AS (INSERT INTO sales.events ("ten ant", t) VALUES ('%1$s', %2$d))
    INSERT INTO %3$s ("ten ant", number, country) VALUES ('%1$s', %2$d, 'de')
    """
        .formatted(tenant, number, ORDERS);
  }

  private static List<Long> numbers(
      Statement statement, String table, String column, String literal, long least)
      throws SQLException {
    List<Long> numbers = new ArrayList<>();
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT %s FROM %s WHERE \"ten ant\" = '%s' AND %1$s >= %d"
                .formatted(column, table, literal, least))) {
      while (rows.next()) {
        numbers.add(rows.getLong(1));
      }
    }
    return numbers;
  }

  /** Ends the calls, after some more writes. */
  void stop() throws InterruptedException {
    awaitWrites();
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    System.err.printf(
        Locale.ROOT,
        "%d writes acknowledged; the longest pause was %.1f s%n",
        acknowledged.values().stream().mapToInt(Set::size).sum(),
        longestPauseMillis.get() / 1e3);
    assertThat(mistakes).isEmpty();
  }

  /** Each acknowledged transaction of a tenant is at an address, once and whole. */
  void assertNothingIsLost(String tenant, String url) throws SQLException {
    String literal = tenant.replace("'", "''");
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      List<Long> orders = numbers(statement, ORDERS, "number", literal, 1);
      Set<Long> lost = new TreeSet<>(acknowledged.get(tenant));
      orders.forEach(lost::remove);
      assertThat(lost).as("lost orders of " + tenant).isEmpty();
      assertThat(orders).doesNotHaveDuplicates();
      assertThat(new TreeSet<>(numbers(statement, "sales.events", "t", literal, 1)))
          .isEqualTo(new TreeSet<>(orders));
      for (String table : List.of("accounts", "sales.tally")) {
        assertThat(numbers(statement, table, "orders", literal, 0))
            .containsExactly((long) orders.size());
      }
    }
  }
}
