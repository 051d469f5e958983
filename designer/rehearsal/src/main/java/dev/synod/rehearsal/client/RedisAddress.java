package dev.synod.rehearsal.client;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a service finds Redis, by the connections of {@code operations.md}.
 *
 * @param servers with their ports: Sentinels, or servers with data
 * @param name what Sentinels call the deployment; empty if there are none
 */
record RedisAddress(List<String> servers, String name) {

  private static final Pattern ADDRESS =
      Pattern.compile("`rediss(?:-sentinel)?://([^`#]+)(?:#([^`]+))?`");

  RedisAddress {
    servers = List.copyOf(servers);
  }

  /** The addresses in these lines: first that for writes, last that for reads nearby. */
  static List<RedisAddress> of(List<String> connections) {
    return connections.stream()
        .map(ADDRESS::matcher)
        .filter(Matcher::find)
        .map(found ->
            new RedisAddress(
                Arrays.asList(found.group(1).split(",", -1)),
                found.group(2) == null ? "" : found.group(2)))
        .toList();
  }

  boolean isSentinel() {
    return !name.isEmpty();
  }
}
