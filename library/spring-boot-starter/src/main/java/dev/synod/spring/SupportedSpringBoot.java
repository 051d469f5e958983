package dev.synod.spring;

import java.util.Objects;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Refuses the start on Spring Boot 3, where health, metrics and JSON have other classes: the
 * application would run without them.
 */
final class SupportedSpringBoot
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final int LEAST = 4;

  @Override
  public void initialize(ConfigurableApplicationContext application) {
    require(Objects.requireNonNullElse(SpringBootVersion.getVersion(), ""));
  }

  static void require(String version) {
    String major = version.replaceFirst("\\..*", "");
    if (major.matches("\\d{1,4}") && Integer.parseInt(major) < LEAST) {
      throw new StartRefusedException(
          "synod-spring-boot-starter needs Spring Boot 4.0 or newer, and this is %s."
              .formatted(version),
          "Update Spring Boot. Until then, use the libraries without the starter: add the store of"
              + " your database, such as synod-store-postgres, and define DistributedLock, Sagas"
              + " and others as beans.",
          null);
    }
  }
}
