package dev.synod.replicas;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a routed connection. Tracing wrappers ask each new connection for its URL, which
 * must not choose the server.
 */
record RoutedMetadata(Connection owner, RoutedConnection routing) implements InvocationHandler {

  /** Returns the values that all connections of a pool share, by the names of their getters. */
  static Map<String, String> constantsOf(Connection connection) throws SQLException {
    DatabaseMetaData metadata = connection.getMetaData();
    return Map.of(
        "getURL", metadata.getURL(), "getDatabaseProductName", metadata.getDatabaseProductName());
  }

  Object asProxy() {
    return Proxy.newProxyInstance(
        RoutedMetadata.class.getClassLoader(), new Class<?>[] {DatabaseMetaData.class}, this);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    return switch (method.getName()) {
      case "getConnection" -> owner;
      case "equals" -> arguments != null && proxy == arguments[0];
      case "hashCode" -> hashCode();
      case "toString" -> "metadata of " + owner;
      default -> {
        Optional<String> known = routing.metadataOfPrimary(method.getName());
        try {
          yield known.isPresent() ? known.get() : method.invoke(routing.metadata(), arguments);
        } catch (InvocationTargetException thrown) {
          throw thrown.getTargetException();
        }
      }
    };
  }
}
