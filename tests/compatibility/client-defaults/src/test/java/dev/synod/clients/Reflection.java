package dev.synod.clients;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Function;

/** Reads what libraries have no getter for, and calls what differs between their versions. */
final class Reflection {

  private Reflection() {}

  /** The value at the end of a chain of fields. */
  static Object field(Object target, String... names) throws ReflectiveOperationException {
    Object value = target;
    for (String name : names) {
      Field field = declared(value.getClass(), name);
      field.setAccessible(true);
      value = field.get(value);
    }
    return value;
  }

  private static Field declared(Class<?> type, String name) throws NoSuchFieldException {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (field.getName().equals(name)) {
          return field;
        }
      }
    }
    throw new NoSuchFieldException(type.getName() + "." + name);
  }

  /** An object whose methods return the answer for their name, or else nothing. */
  static <T> T answering(Class<T> type, Map<String, Function<Object[], Object>> answers) {
    Class<?>[] types = {type};
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            types,
            (self, method, values) -> {
              if (answers.containsKey(method.getName())) {
                return answers.get(method.getName()).apply(values);
              }
              if (method.getName().equals("equals")) {
                return self == values[0];
              }
              Class<?> result = method.getReturnType();
              return result == boolean.class
                  ? (Object) false
                  : result == int.class ? (Object) 0 : null;
            }));
  }
}
