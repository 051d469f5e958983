package com.example.shop;

import dev.synod.fixtures.PostgresServer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.test.context.DynamicPropertyRegistry;

/** The databases of the tests, each created at its first use. Testcontainers works as well. */
final class Postgres {

  private static final Map<String, String> URLS = new ConcurrentHashMap<>();

  private Postgres() {}

  static void use(String database, DynamicPropertyRegistry properties) {
    properties.add("spring.datasource.url", () -> url(database));
  }

  static String url(String database) {
    return URLS.computeIfAbsent(database, name -> PostgresServer.unforced().create(name).url());
  }
}
