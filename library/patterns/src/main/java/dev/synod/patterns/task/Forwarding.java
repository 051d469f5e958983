package dev.synod.patterns.task;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Forwards all calls of an interface, so that a few can be intercepted. A class that forwards by
 * hand would silently use the default of each method that the interface gains.
 */
record Forwarding(Object target, Interceptor interceptor) implements InvocationHandler {

  /** Decides the result of a call. */
  @FunctionalInterface
  interface Interceptor {
    @Nullable Object call(String method, Object[] arguments, Call target) throws Throwable;
  }

  /** The call of the target. */
  @FunctionalInterface
  interface Call {
    Object proceed() throws Throwable;
  }

  static <T> T to(Class<T> type, T target, Interceptor interceptor) {
    Forwarding handler = new Forwarding(target, interceptor);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Returns the innermost target of a proxy, or the object itself if it is not one. */
  static Object targetOf(Object object) {
    return Proxy.isProxyClass(object.getClass())
            && Proxy.getInvocationHandler(object) instanceof Forwarding forwarding
        ? targetOf(forwarding.target())
        : object;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object[] given = arguments == null ? new Object[0] : arguments;
    if (method.getName().equals("equals")) {
      return given[0] != null && targetOf(target).equals(targetOf(given[0]));
    }
    try {
      return interceptor.call(method.getName(), given, () -> method.invoke(target, given));
    } catch (InvocationTargetException failure) {
      throw failure.getTargetException();
    }
  }
}
