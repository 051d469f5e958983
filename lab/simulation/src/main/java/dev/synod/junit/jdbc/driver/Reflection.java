package dev.synod.junit.jdbc.driver;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reaches drivers and pools, of whichever version the application has, without linking to them. */
public final class Reflection {

  private static final Map<List<Object>, Method> METHODS = new ConcurrentHashMap<>();
  private static final Map<List<Object>, Field> FIELDS = new ConcurrentHashMap<>();

  private Reflection() {}

  public static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(Reflection.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /** Calls a JDBC method, and throws what it throws. */
  public static @Nullable Object invoke(
      @Nullable Object target, Method method, @Nullable Object[] values) throws SQLException {
    try {
      return method.invoke(target, values);
    } catch (InvocationTargetException wrapped) {
      switch (Objects.requireNonNull(wrapped.getCause())) {
        case SQLException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        default -> throw new SQLException(wrapped.getCause());
      }
    } catch (IllegalAccessException failure) {
      throw unsupported(method.toString(), failure);
    }
  }

  /** Calls the method with this name and number of parameters, on an object or a class. */
  public static @Nullable Object call(Object target, String name, @Nullable Object... values) {
    Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
    Method method =
        METHODS.computeIfAbsent(
            List.of(type, name, values.length), key -> method(type, name, values.length));
    try {
      return method.invoke(target, values);
    } catch (ReflectiveOperationException failure) {
      throw unsupported(method.toString(), Objects.requireNonNullElse(failure.getCause(), failure));
    }
  }

  /** The same, for a method that never returns null. */
  public static Object get(Object target, String name, Object... values) {
    return Objects.requireNonNull(call(target, name, values));
  }

  private static Method method(Class<?> type, String name, int parameters) {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Method method : owner.getDeclaredMethods()) {
        if (method.getName().equals(name) && method.getParameterCount() == parameters) {
          method.setAccessible(true);
          return method;
        }
      }
    }
    throw unsupported(type.getName(), new NoSuchMethodException(name));
  }

  public static @Nullable Object read(Object target, String name) {
    try {
      return field(target, name).get(target);
    } catch (IllegalAccessException failure) {
      throw unsupported(name, failure);
    }
  }

  public static void write(Object target, String name, @Nullable Object value) {
    try {
      field(target, name).set(target, value);
    } catch (IllegalAccessException failure) {
      throw unsupported(name, failure);
    }
  }

  /** Reads a property through its getter or, without one, its field. Null if there is neither. */
  public static @Nullable Object property(Object bean, String name) {
    try {
      return call(bean, "get" + Character.toUpperCase(name.charAt(0)) + name.substring(1));
    } catch (UncontrolledException noGetter) {
      try {
        return read(bean, name);
      } catch (UncontrolledException noField) {
        return null;
      }
    }
  }

  /** Returns the values of an object's accessible fields, except for null. */
  public static List<Object> values(Object target) {
    List<Object> values = new ArrayList<>();
    for (Class<?> owner = target.getClass(); owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          Optional.ofNullable(read(target, field.getName())).ifPresent(values::add);
        }
      }
    }
    return values;
  }

  public static Field field(Object target, String name) {
    Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
    return FIELDS.computeIfAbsent(
        List.of(type, name),
        key -> {
          for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
              if (field.getName().equals(name)) {
                field.setAccessible(true);
                return field;
              }
            }
          }
          throw unsupported(type.getName(), new NoSuchFieldException(name));
        });
  }

  /** Loads a class of the library that an object belongs to. */
  public static Class<?> load(Object neighbor, String name) {
    try {
      try {
        return Class.forName(name, true, neighbor.getClass().getClassLoader());
      } catch (ClassNotFoundException behindProxy) {
        return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
      }
    } catch (ClassNotFoundException failure) {
      throw unsupported(name, failure);
    }
  }

  /** Calls the first public constructor that accepts the values. */
  public static Object create(Class<?> type, @Nullable Object... values) {
    Exception last = new NoSuchMethodException("constructor");
    for (Constructor<?> constructor : type.getConstructors()) {
      try {
        return constructor.newInstance(values);
      } catch (ReflectiveOperationException | IllegalArgumentException failure) {
        last = failure;
      }
    }
    throw unsupported(type.getName(), last);
  }

  private static UncontrolledException unsupported(String what, Throwable cause) {
    return new UncontrolledException("Synod cannot use this version of " + what, cause);
  }

  @SuppressWarnings("ReferenceEquality") // this implements equals
  public static boolean isSame(Object one, @Nullable Object other) {
    return one == other;
  }
}
