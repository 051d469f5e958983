package dev.synod.junit.hunt.call;

import dev.synod.core.api.Internal;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls the public methods of libraries that Synod is not compiled against. */
@Internal
public final class Methods {

  private Methods() {}

  /** Returns a class that is known to be present. */
  public static Class<?> type(String name) {
    return ClassUtils.resolveClassName(name, null);
  }

  /** Whether a class is, extends or implements the type of this name. */
  public static boolean is(Class<?> type, String name) {
    Class<?> parent = type.getSuperclass();
    return type.getName().equals(name)
        || (parent != null && is(parent, name))
        || Arrays.stream(type.getInterfaces()).anyMatch(implemented -> is(implemented, name));
  }

  /** Calls a method of an object, or a static method of a class, and requires a result. */
  public static Object get(Object target, String name, Object... arguments) {
    return Objects.requireNonNull(call(target, name, arguments), name);
  }

  /** Calls the method of this name that accepts the arguments. */
  public static @Nullable Object call(Object target, String name, Object... arguments) {
    Class<?> type = target instanceof Class<?> given ? given : target.getClass();
    for (Method method : type.getMethods()) {
      if (method.getName().equals(name) && accepts(method, arguments)) {
        ReflectionUtils.makeAccessible(method);
        return ReflectionUtils.invokeMethod(method, target, arguments);
      }
    }
    throw new IllegalStateException(
        "this version of %s is not supported: it has no method %s".formatted(type.getName(), name));
  }

  private static boolean accepts(Method method, Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    boolean accepted = types.length == arguments.length;
    for (int at = 0; accepted && at < types.length; at++) {
      accepted = ClassUtils.isAssignableValue(types[at], arguments[at]);
    }
    return accepted;
  }
}
