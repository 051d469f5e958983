package dev.synod.spring;

import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** Small applications with all that the starter configures. */
public final class Applications {

  /** Sorting auto-configurations reads their class files, and a runner is immutable. */
  private static final ApplicationContextRunner BARE =
      new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(configurationsAnd()));

  private static final ApplicationContextRunner WITH_DATA_SOURCE =
      BARE.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));

  private Applications() {}

  /** Without a data source. */
  public static ApplicationContextRunner bare() {
    return BARE;
  }

  /** With an H2 database in memory, another for each call of this method. */
  public static ApplicationContextRunner withDatabase() {
    return WITH_DATA_SOURCE.withPropertyValues("spring.datasource.url=" + newDatabase());
  }

  /** The URL of a new H2 database in memory, which stays while the JVM does. */
  public static String newDatabase() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  /** Those that an application gets by the dependency alone, and others. */
  public static Class<?>[] configurationsAnd(Class<?>... others) {
    ClassLoader loader = Applications.class.getClassLoader();
    return Stream.concat(
            Stream.of(others),
            ImportCandidates.load(AutoConfiguration.class, loader).getCandidates().stream()
                .filter(name -> name.startsWith("dev.synod."))
                .map(name -> ClassUtils.resolveClassName(name, loader)))
        .toArray(Class<?>[]::new);
  }
}
