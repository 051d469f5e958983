package dev.synod.review.application.project;

import dev.synod.engines.store.Location;
import dev.synod.review.source.SourceFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A deployable application.
 *
 * @param name unique within a review, and independent of where the repository is cloned
 * @param sources the Java and Kotlin files of its module and of the modules that it depends on
 * @param bootVersion the version of Spring Boot, such as 3.4.1; empty if it is not known
 * @param dependencies the artifact IDs that the build files of those modules declare, except for
 *     tests
 * @param profiles the active profiles, if the settings or a manifest select any
 * @param replicas the most replicas that a manifest runs in production, including autoscaling
 */
public record Service(
    String name,
    Path directory,
    List<SourceFile> sources,
    String bootVersion,
    Set<String> dependencies,
    Set<String> profiles,
    Properties properties,
    Optional<Replicas> replicas,
    Schema schema) {

  /** The Spring properties in production. Values may be secrets. */
  public interface Properties {

    /**
     * Returns the value of the first key that is set, with its placeholders resolved, and with
     * {@code ?} for a part that only the deployment knows.
     */
    Optional<String> first(String... keys);

    /** Returns the keys of the sections directly below a key. */
    default List<String> sectionsOf(String key) {
      return List.of();
    }
  }

  /** A number of replicas, and the manifest that sets the number. */
  public record Replicas(int count, Location location) {}

  /** Returns the most connections of the main pool, unless only the deployment knows them. */
  public OptionalInt poolSize() {
    // HikariCP's default of 10 does not apply to another pool, or to settings from a server.
    boolean hasDefault =
        properties.first("spring.datasource.type").orElse("Hikari").contains("Hikari")
            && dependencies.stream()
                .noneMatch(each ->
                    each.matches(
                        "(druid|dynamic-datasource|shardingsphere).*"
                            + "|spring-cloud.*-config(-client)?"));
    String size =
        properties
            .first(
                "spring.datasource.hikari.maximum-pool-size",
                "spring.datasource.dynamic.hikari.max-pool-size",
                "spring.datasource.druid.max-active",
                "spring.r2dbc.pool.max-size")
            .orElse(hasDefault ? "10" : "");
    return size.matches("[1-9]\\d{0,5}")
        ? OptionalInt.of(Integer.parseInt(size))
        : OptionalInt.empty();
  }
}
