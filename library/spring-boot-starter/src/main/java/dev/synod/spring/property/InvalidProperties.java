package dev.synod.spring.property;

import dev.synod.patterns.lease.Leases;
import dev.synod.spring.PropertyCheck;
import dev.synod.spring.StartRefusedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * Runs the {@link PropertyCheck}s, and names the properties that cause a failure.
 *
 * <p>The libraries know their limits, but not the names of the properties. A failed check is
 * therefore repeated without each property in turn. Those that the failure does not depend on stay
 * hidden, and the remaining ones are reported.
 */
record InvalidProperties(
    ConfigurableListableBeanFactory beans, Environment environment, List<PropertyCheck> checks)
    implements BeanPostProcessor {

  /** Runs before any pattern is created, since all patterns need the leases. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof Leases leases && isUsedByStarter(name)) {
      refuse(Optional.of(leases));
    }
    return bean;
  }

  /** The limits of an application's further stores do not apply to the properties. */
  private boolean isUsedByStarter(String name) {
    return beans.getBeanNamesForType(Leases.class, false, false).length == 1
        || (beans.containsBeanDefinition(name) && beans.getBeanDefinition(name).isPrimary());
  }

  void refuse(Optional<Leases> leases) {
    checks.forEach(check -> refuse(check, leases));
  }

  private void refuse(PropertyCheck check, Optional<Leases> leases) {
    Trial complete = new Trial(Set.of());
    RuntimeException failure = complete.run(check, leases);
    // Spring reports a value of the wrong type itself, and may know further converters.
    if (failure == null || failure instanceof BindException) {
      return;
    }
    Set<ConfigurationPropertyName> hidden = new HashSet<>();
    List<String> invalid = new ArrayList<>();
    for (ConfigurationProperty property : complete.read.values()) {
      hidden.add(property.getName());
      RuntimeException without = new Trial(hidden).run(check, leases);
      if (without == null || !Objects.equals(without.getMessage(), failure.getMessage())) {
        hidden.remove(property.getName());
        invalid.add(property.getName() + "=" + property.getValue());
      }
    }
    // A store that cannot hold even the defaults matters only to applications that use the feature.
    if (!invalid.isEmpty()) {
      throw new StartRefusedException(
          "Invalid configuration %s: %s"
              .formatted(String.join(", ", invalid), failure.getMessage()),
          failure instanceof StartRefusedException refusal
              ? refusal.action()
              : "Correct or remove the property.",
          failure);
    }
  }

  /** One run of a check, which records the properties that it reads. */
  private final class Trial implements BindHandler {
    private final Set<ConfigurationPropertyName> hidden;
    private final Map<ConfigurationPropertyName, ConfigurationProperty> read =
        new LinkedHashMap<>();

    Trial(Set<ConfigurationPropertyName> hidden) {
      this.hidden = hidden;
    }

    @Nullable RuntimeException run(PropertyCheck check, Optional<Leases> leases) {
      try {
        check.build(Binder.get(environment, this), leases);
        return null;
      } catch (RuntimeException failure) {
        return failure;
      }
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(
        ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
      return hidden.contains(name) ? null : target;
    }

    @Override
    public Object onSuccess(
        ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
      ConfigurationProperty property = context.getConfigurationProperty();
      if (property != null && property.getName().equals(name)) {
        read.putIfAbsent(name, property);
      }
      return result;
    }
  }
}
