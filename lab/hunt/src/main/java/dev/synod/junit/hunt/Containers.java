package dev.synod.junit.hunt;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** Recognizes a test class whose database may stop when the class ends. */
final class Containers {

  private Containers() {}

  /** Whether a class, a superclass or an enclosing class has a field of Testcontainers. */
  static boolean areDeclaredBy(@Nullable Class<?> type) {
    if (type == null) {
      return false;
    }
    for (Field field : type.getDeclaredFields()) {
      if (field.getType().getName().startsWith("org.testcontainers.")) {
        return true;
      }
    }
    return areDeclaredBy(type.getSuperclass()) || areDeclaredBy(type.getEnclosingClass());
  }
}
