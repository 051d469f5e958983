package dev.synod.stores.redis;

import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.StoreException;
import dev.synod.patterns.store.UnsafeSetting;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The information and settings that a server reports.
 *
 * @param info the fields of its INFO
 * @param configuration the readable settings; empty if the user may not read them
 */
record ServerInfo(Map<String, String> info, Map<String, String> configuration) {

  private static final int LEAST_MAJOR = 6;
  private static final int LEAST_MINOR = 2;

  static ServerInfo of(String info, Map<String, String> configuration) {
    Map<String, String> fields = new TreeMap<>();
    for (String line : info.lines().toList()) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return new ServerInfo(fields, configuration);
  }

  private String field(String name) {
    return info.getOrDefault(name, "");
  }

  /**
   * Refuses a server that cannot keep the contract.
   *
   * @throws StoreException saying what was found and what was expected
   */
  void check() {
    String version = field("redis_version");
    if (!isRecent(version)) {
      throw refused("redis_version:" + version, "6.2 or later", false);
    }
    if (field("loading").equals("1")) {
      throw refused("loading:1", "a server that has finished loading its dataset", true);
    }
    if (!field("role").equals("master")) {
      throw refused(
          "role:" + field("role"), "a master, because a replica can have stale data", true);
    }
    String policy = field("maxmemory_policy");
    if (!policy.equals("noeviction") && !policy.startsWith("volatile-")) {
      throw refused(
          "maxmemory_policy:" + policy,
          "noeviction or volatile-*, because other policies can evict held locks and their"
              + " revisions",
          false);
    }
  }

  private static boolean isRecent(String version) {
    String[] parts = version.split("\\.", -1);
    try {
      int major = Integer.parseInt(parts[0]);
      int minor = parts.length > 1 ? Integer.parseInt(parts[1]) : 0;
      return major > LEAST_MAJOR || (major == LEAST_MAJOR && minor >= LEAST_MINOR);
    } catch (NumberFormatException unknown) {
      return false;
    }
  }

  private static StoreException refused(String found, String expected, boolean passing) {
    return new StoreException(
        "Redis reports %s, but the store requires %s".formatted(found, expected), passing, null);
  }

  Replication replication(boolean failsOver) {
    boolean alone = !failsOver && field("connected_slaves").equals("0");
    return alone ? Replication.SINGLE_NODE : Replication.ASYNC_REPLICA;
  }

  /** The settings with which a crash or a failover loses writes. */
  List<UnsafeSetting> unsafeSettings(boolean failsOver) {
    String unknown = "unreadable without CONFIG GET";
    String rewrite = "no-appendfsync-on-rewrite";
    return Stream.of(
            new UnsafeSetting("appendonly", field("aof_enabled").equals("1") ? "yes" : "no", "yes"),
            new UnsafeSetting(
                "appendfsync", configuration.getOrDefault("appendfsync", unknown), "always"),
            new UnsafeSetting(rewrite, configuration.getOrDefault(rewrite, unknown), "no"),
            new UnsafeSetting("connected_slaves", field("connected_slaves"), "0"),
            new UnsafeSetting("failover", failsOver ? "Sentinel or Cluster" : "none", "none"))
        .filter(setting -> !setting.value().equals(setting.required()))
        .toList();
  }

  /**
   * With {@code everysec} and a slow device, an answer may come up to two seconds before the log is
   * written, so nothing is guaranteed. With {@code no} the log is written before the answer, but
   * not forced.
   */
  Durability durability() {
    if (!field("aof_enabled").equals("1")) {
      return Durability.MEMORY;
    }
    return switch (configuration.getOrDefault("appendfsync", "")) {
      case "always" ->
          "no".equals(configuration.get("no-appendfsync-on-rewrite"))
              ? Durability.POWER_LOSS
              : Durability.PROCESS_CRASH;
      case "no" -> Durability.PROCESS_CRASH;
      default -> Durability.MEMORY;
    };
  }
}
