package dev.synod.spring.property;

import dev.synod.patterns.api.Internal;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/** Auto-configuration that reports unknown {@code synod.*} properties. */
@Internal
@AutoConfiguration
@ImportRuntimeHints(KnownProperty.Hints.class)
public final class PropertyCheckAutoConfiguration {

  PropertyCheckAutoConfiguration() {}

  /** Runs before any bean is created, so that a typing error cannot open the wrong store. */
  @Bean
  static BeanFactoryPostProcessor synodPropertyCheck() {
    return beans -> new UnknownProperties(beans.getBean("environment", Environment.class)).report();
  }
}
