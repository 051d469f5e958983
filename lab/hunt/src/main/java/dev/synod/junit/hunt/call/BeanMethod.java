package dev.synod.junit.hunt.call;

import dev.synod.core.api.Internal;
import java.lang.reflect.Method;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * A method of a singleton.
 *
 * @param bean the name of the bean
 * @param type by which the application knows the bean: its interface or its class
 * @param method the one in the bean's class, with its annotations and the names of its parameters
 */
@Internal
public record BeanMethod(String bean, Class<?> type, Method method) {

  /** Returns the name of the operation, such as {@code Wallets.withdraw}. */
  public String name() {
    return type.getSimpleName() + "." + method.getName();
  }

  /** Returns whether a method has the starter's {@code @Recurring}, which is not a dependency. */
  public static boolean isRecurring(Method method) {
    return MergedAnnotations.from(method, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY).stream()
        .anyMatch(each -> each.getType().getName().matches("dev\\.synod\\..*[.$]Recurring"));
  }
}
