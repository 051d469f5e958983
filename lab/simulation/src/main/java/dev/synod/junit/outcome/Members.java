package dev.synod.junit.outcome;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calls methods of libraries that may be absent, or differ between their versions. */
final class Members {

  private Members() {}

  /** Returns the class or interface of this name that the object is an instance of. */
  static @Nullable Class<?> supertype(Object object, String name) {
    for (Class<?> type : supertypes(object)) {
      if (type.getName().equals(name)) {
        return type;
      }
    }
    return null;
  }

  /** Calls a public method whose parameters, if it has any, are strings. */
  static @Nullable Object call(@Nullable Object object, String name, String... arguments)
      throws ReflectiveOperationException {
    if (object == null) {
      return null;
    }
    Class<?>[] parameters = new Class<?>[arguments.length];
    Arrays.fill(parameters, String.class);
    Method method = object.getClass().getMethod(name, parameters);
    method.setAccessible(true);
    return method.invoke(object, (Object[]) arguments);
  }

  private static List<Class<?>> supertypes(Object object) {
    List<Class<?>> types = new ArrayList<>(List.of(object.getClass()));
    for (int i = 0; i < types.size(); i++) {
      types.addAll(List.of(types.get(i).getInterfaces()));
      if (types.get(i).getSuperclass() != null) {
        types.add(types.get(i).getSuperclass());
      }
    }
    return types;
  }
}
