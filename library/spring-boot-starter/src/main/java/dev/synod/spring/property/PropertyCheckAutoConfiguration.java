package dev.synod.spring.property;

import dev.synod.patterns.api.Internal;
import dev.synod.spring.PropertyCheck;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.ConfigurableEnvironment;

/** Auto-configuration that reports unknown and invalid {@code synod.*} properties. */
@Internal
@AutoConfiguration
@ImportRuntimeHints(KnownProperty.Hints.class)
public final class PropertyCheckAutoConfiguration {

  PropertyCheckAutoConfiguration() {}

  /** Runs before any bean is created, so that a typing error cannot open the wrong store. */
  @Bean
  static BeanFactoryPostProcessor synodPropertyCheck() {
    return beans -> {
      var environment = beans.getBean("environment", ConfigurableEnvironment.class);
      var aliased = new DottedKeys().addAliases(environment.getPropertySources());
      new UnknownProperties(environment).report(aliased);
      var checks = beans.getBeansOfType(PropertyCheck.class, false, false).values();
      InvalidProperties invalid = new InvalidProperties(beans, environment, List.copyOf(checks));
      invalid.refuse(Optional.empty());
      beans.addBeanPostProcessor(invalid);
    };
  }

  @Bean
  static StrictModeActivation synodStrictMode() {
    return new StrictModeActivation();
  }

  /** Spring finds a value of the wrong type only when it creates the bean that binds the value. */
  @Bean
  static LazyInitializationExcludeFilter synodEagerProperties() {
    return (name, definition, type) ->
        KnownProperty.TYPES.contains(type) || name.equals("synodCallPolicies");
  }
}
