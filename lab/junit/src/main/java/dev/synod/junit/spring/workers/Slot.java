package dev.synod.junit.spring.workers;

import dev.synod.agent.hooks.Natives;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A field of an object. The agent gives access to those of the JDK's threads and tasks. */
record Slot(Object owner, Field field) {

  private static final Set<String> OPENED =
      Set.of("java.lang", "java.util", "java.util.concurrent");

  /** Returns the instance fields that can be read, those of subclasses first. */
  static List<Slot> of(Object owner) {
    List<Slot> slots = new ArrayList<>();
    for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && (OPENED.contains(type.getPackageName()) || field.trySetAccessible())) {
          slots.add(new Slot(owner, field));
        }
      }
    }
    return slots;
  }

  /** Returns the field of this name. */
  static Slot of(Object owner, String name) {
    return of(owner, owner.getClass(), name);
  }

  /** Returns the field of this name that a class has, whatever its subclasses declare. */
  static Slot of(Object owner, Class<?> type, String name) {
    for (Slot slot : of(owner)) {
      if (slot.field.getName().equals(name)
          && slot.field.getDeclaringClass().isAssignableFrom(type)) {
        return slot;
      }
    }
    throw unsupported(type, name, null);
  }

  boolean is(Class<?> type, String name) {
    return field.getDeclaringClass() == type && field.getName().equals(name);
  }

  boolean isFinal() {
    return Modifier.isFinal(field.getModifiers());
  }

  @Nullable Object get() {
    try {
      return isOfJdk() ? handle().getVolatile(owner) : field.get(owner);
    } catch (IllegalAccessException closed) {
      throw unsupported(field.getDeclaringClass(), field.getName(), closed);
    }
  }

  /** Returns the value of a field that is never null. */
  Object value() {
    Object value = get();
    if (value == null) {
      throw unsupported(field.getDeclaringClass(), field.getName(), null);
    }
    return value;
  }

  void set(@Nullable Object value) {
    try {
      if (isOfJdk()) {
        handle().setVolatile(owner, value);
      } else {
        field.set(owner, value);
      }
    } catch (IllegalAccessException closed) {
      throw unsupported(field.getDeclaringClass(), field.getName(), closed);
    }
  }

  private boolean isOfJdk() {
    return OPENED.contains(field.getDeclaringClass().getPackageName());
  }

  private VarHandle handle() throws IllegalAccessException {
    MethodHandles.Lookup lookup = Natives.lookupIn(field.getDeclaringClass());
    return lookup.unreflectVarHandle(field);
  }

  private static IllegalStateException unsupported(
      Class<?> type, String field, @Nullable Exception cause) {
    return new IllegalStateException(
        "this version of %s is not supported: Synod cannot use its field %s"
            .formatted(type.getName(), field),
        cause);
  }
}
