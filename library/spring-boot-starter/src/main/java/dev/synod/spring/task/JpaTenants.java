package dev.synod.spring.task;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Detects Hibernate's multi-tenancy by database or schema. Spring then binds a tenant's connection
 * under the application's data source, although it did not come from there or has been switched.
 */
final class JpaTenants {

  private static final String FACTORY = "jakarta.persistence.EntityManagerFactory";
  private static final String SETTING = "hibernate.multi_tenant_connection_provider";
  private static final String PROVIDER =
      "org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider";

  private JpaTenants() {}

  /** Hibernate takes its provider from a setting, or else from a bean. */
  static boolean exist(ListableBeanFactory beans) {
    return beansOf(beans, PROVIDER).findAny().isPresent()
        || beansOf(beans, FACTORY).anyMatch(JpaTenants::hasProvider);
  }

  private static boolean hasProvider(Object factory) {
    Method properties =
        Objects.requireNonNull(ReflectionUtils.findMethod(load(FACTORY), "getProperties"));
    return ReflectionUtils.invokeMethod(properties, factory) instanceof Map<?, ?> settings
        && settings.containsKey(SETTING);
  }

  private static Stream<?> beansOf(ListableBeanFactory beans, String type) {
    return ClassUtils.isPresent(type, JpaTenants.class.getClassLoader())
        ? BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, load(type), false, true)
            .values()
            .stream()
        : Stream.empty();
  }

  private static Class<?> load(String type) {
    return ClassUtils.resolveClassName(type, JpaTenants.class.getClassLoader());
  }
}
