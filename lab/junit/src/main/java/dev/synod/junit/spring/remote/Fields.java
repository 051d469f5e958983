package dev.synod.junit.spring.remote;

import dev.synod.core.api.Internal;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Reads and writes the fields of client libraries that offer no way to replace their transport. */
@Internal
public final class Fields {

  private Fields() {}

  /** Returns the value of the named field. */
  public static @Nullable Object get(Object owner, String name) {
    return ReflectionUtils.getField(field(owner, name), owner);
  }

  /** Sets the named field, even if it is final. */
  public static void set(Object owner, String name, @Nullable Object value) {
    ReflectionUtils.setField(field(owner, name), owner, value);
  }

  private static Field field(Object owner, String name) {
    Field field = ReflectionUtils.findField(owner.getClass(), name);
    if (field == null) {
      throw new IllegalStateException(
          "Synod does not support this version of %s: it has no field %s"
              .formatted(owner.getClass().getName(), name));
    }
    field.setAccessible(true);
    return field;
  }
}
