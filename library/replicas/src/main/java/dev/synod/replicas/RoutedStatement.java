package dev.synod.replicas;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import org.jspecify.annotations.Nullable;

/**
 * A statement of a routed connection. Spring compares a statement's connection with that of its
 * transaction, and closes any other.
 */
record RoutedStatement(Object target, Connection owner, RoutedConnection routing)
    implements InvocationHandler {

  Object as(Class<?> type) {
    return Proxy.newProxyInstance(
        RoutedStatement.class.getClassLoader(), new Class<?>[] {type}, this);
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    String name = method.getName();
    if (name.equals("getConnection")) {
      return owner;
    }
    if (name.equals("equals")) {
      return arguments != null && proxy == arguments[0];
    }
    if (name.startsWith("execute")) {
      routing.beforeExecution(name.equals("executeQuery"));
    }
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }
}
