package dev.synod.spring.replica;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Puts the routing beneath all layers of the application's data source, so that each layer treats a
 * replica's connection like the primary's. This post-processor runs first, so the wrappers of other
 * post-processors come above the routing.
 */
final class DataSourceLayers implements BeanPostProcessor, PriorityOrdered {

  /** The wrappers that reach their target through one field, with the name of that field. */
  private static final Map<String, String> TARGET_FIELDS =
      Map.of(
          "net.ttddyy.dsproxy.support.ProxyDataSource", "dataSource",
          "com.p6spy.engine.spy.P6DataSource", "realDataSource",
          "io.opentelemetry.instrumentation.jdbc.datasource.OpenTelemetryDataSource", "delegate");

  private final Predicate<String> isApplicationSource;
  private final boolean isNativeImage;
  private volatile @Nullable RoutedPool routed;

  /** The layer beneath which no routing can be put. */
  private volatile @Nullable Class<?> obstacle;

  DataSourceLayers(Predicate<String> isApplicationSource, boolean isNativeImage) {
    this.isNativeImage = isNativeImage;
    this.isApplicationSource = isApplicationSource;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return !isNativeImage
            && routed == null
            && bean instanceof DataSource source
            && isApplicationSource.test(name)
        ? withRouting(source)
        : bean;
  }

  /** Returns the routing proxy for a pool, or the layer itself after changing its target. */
  private DataSource withRouting(DataSource layer) {
    if (layer.getClass() == HikariDataSource.class) {
      RoutedPool pool = new RoutedPool((HikariDataSource) layer);
      routed = pool;
      return pool.proxy();
    }
    Field field = targetFieldOf(layer.getClass());
    if (layer instanceof DelegatingDataSource wrapper && wrapper.getTargetDataSource() != null) {
      wrapper.setTargetDataSource(withRouting(wrapper.getTargetDataSource()));
    } else if (field != null
        && ReflectionUtils.getField(field, layer) instanceof DataSource target) {
      ReflectionUtils.setField(field, layer, withRouting(target));
    } else {
      obstacle = ClassUtils.getUserClass(layer);
    }
    return layer;
  }

  private static @Nullable Field targetFieldOf(Class<?> type) {
    String name = TARGET_FIELDS.get(type.getName());
    Field field = name == null ? null : ReflectionUtils.findField(type, name);
    return field != null && field.trySetAccessible() ? field : null;
  }

  /** Returns the pool beneath the layers of the application's data source. */
  RoutedPool routedPool(DataSource application) throws UnroutableException {
    RoutedPool pool = routed;
    if (pool != null) {
      return pool;
    }
    if (isNativeImage) {
      throw new UnroutableException(
          "a native image cannot create the proxy of the pool", "run the application on a JVM");
    }
    Class<?> layer = obstacle;
    throw new UnroutableException(
        "Synod cannot apply the data source %s to a replica's connections"
            .formatted((layer == null ? application.getClass() : layer).getName()),
        "make the DataSource bean one plain HikariDataSource, and wrap it in a DelegatingDataSource"
            + " or in a BeanPostProcessor, without running SQL in getConnection. For other pools,"
            + " or a database for each tenant, remove synod.replicas.urls and pass the pools to"
            + " ReadReplicas.of");
  }
}
