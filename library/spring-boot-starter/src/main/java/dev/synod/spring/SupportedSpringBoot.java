package dev.synod.spring;

import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.boot.SpringBootVersion;

/** Fails the startup before Spring Boot 3.5, the oldest line that the starter is tested with. */
final class SupportedSpringBoot {

  private static final Pattern UNSUPPORTED = Pattern.compile("([012]\\.\\d+|3\\.[0-4])(\\..*)?");

  private SupportedSpringBoot() {}

  static void require() {
    require(Objects.requireNonNullElse(SpringBootVersion.getVersion(), ""));
  }

  static void require(String version) {
    if (UNSUPPORTED.matcher(version).matches()) {
      throw new StartRefusedException(
          "synod-spring-boot-starter requires Spring Boot 3.5 or later, but found %s."
              .formatted(version),
          "Upgrade Spring Boot, or use the libraries without the starter: add the store module for"
              + " your database, such as synod-store-postgres, and declare DistributedLock, Sagas"
              + " and the other patterns as beans.",
          null);
    }
  }
}
