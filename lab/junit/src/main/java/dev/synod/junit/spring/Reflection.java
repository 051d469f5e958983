package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Access to libraries that an application may lack, or have in any of several versions. */
@Internal
public final class Reflection {

  /** Each seed asks Mockito about every bean, and {@code getMethods} copies all of its methods. */
  private static final ClassValue<Map<String, List<Method>>> METHODS_BY_NAME =
      new ClassValue<>() {
        @Override
        protected Map<String, List<Method>> computeValue(Class<?> type) {
          return Arrays.stream(type.getMethods()).collect(Collectors.groupingBy(Method::getName));
        }
      };

  private Reflection() {}

  /** Returns the class of this name if the application has it. */
  static Optional<Class<?>> type(String name) {
    return ClassUtils.isPresent(name, null)
        ? Optional.of(ClassUtils.resolveClassName(name, null))
        : Optional.empty();
  }

  /** Returns a class that is known to be present. */
  public static Class<?> require(String name) {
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

  /** Calls the public method of this name that accepts the arguments. */
  public static @Nullable Object call(Object target, String name, Object... arguments) {
    Method method =
        find(target, name, arguments)
            .orElseThrow(() ->
                new IllegalStateException(
                    "this version of %s is not supported: it has no method %s"
                        .formatted(classOf(target).getName(), name)));
    ReflectionUtils.makeAccessible(method);
    return ReflectionUtils.invokeMethod(method, target, arguments);
  }

  /** The same, except that a checked exception of the method is thrown as it is. */
  static @Nullable Object callThrowing(Object target, String name, Object... arguments)
      throws Throwable {
    return AopUtils.invokeJoinpointUsingReflection(
        target, find(target, name, arguments).orElseThrow(), arguments);
  }

  static Optional<Method> find(Object target, String name, Object... arguments) {
    return METHODS_BY_NAME.get(classOf(target)).getOrDefault(name, List.of()).stream()
        .filter(method -> accepts(method, arguments))
        .findFirst();
  }

  /** Calls the public constructor that accepts the arguments. */
  static <T> T create(Class<T> type, Object... arguments) throws ReflectiveOperationException {
    for (Constructor<?> constructor : type.getConstructors()) {
      if (accepts(constructor, arguments)) {
        return type.cast(constructor.newInstance(arguments));
      }
    }
    throw new NoSuchMethodException("no suitable constructor of " + type.getName());
  }

  private static Class<?> classOf(Object target) {
    return target instanceof Class<?> type ? type : target.getClass();
  }

  private static boolean accepts(Executable method, Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    boolean accepted = types.length == arguments.length;
    for (int at = 0; accepted && at < types.length; at++) {
      accepted = ClassUtils.isAssignableValue(types[at], arguments[at]);
    }
    return accepted;
  }

  /** Returns the instance fields that reflection can read, including inherited ones. */
  public static List<Field> fields(Object object) {
    List<Field> fields = new ArrayList<>();
    ReflectionUtils.doWithFields(
        object.getClass(),
        fields::add,
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    return fields;
  }

  /** Returns the object behind all of Spring's proxies. */
  static Object target(Object bean) {
    Object behind = AopProxyUtils.getSingletonTarget(bean);
    return behind == null ? bean : target(behind);
  }

  /** Returns whether a proxy can be a subclass. Otherwise, it has only the class's interfaces. */
  static boolean isExtensible(Class<?> type) {
    return !Modifier.isFinal(type.getModifiers())
        && Modifier.isPublic(type.getModifiers())
        && !type.isSealed()
        && Arrays.stream(type.getDeclaredConstructors())
            .anyMatch(constructor -> !Modifier.isPrivate(constructor.getModifiers()));
  }

  /** Returns a proxy that can be injected wherever the bean can, if its class is extensible. */
  static Object proxy(Object bean, MethodInterceptor interceptor) {
    ProxyFactory factory = new ProxyFactory(bean);
    Class<?> type = bean.getClass();
    factory.setProxyTargetClass(isExtensible(type));
    factory.addAdvice(interceptor);
    Object proxy = factory.getProxy();
    if (type.isInstance(proxy) && !AopUtils.isAopProxy(bean)) {
      // A final method runs on the proxy itself, and needs the bean's fields there.
      for (Field field : fields(bean)) {
        ReflectionUtils.setField(field, proxy, ReflectionUtils.getField(field, bean));
      }
    }
    return proxy;
  }
}
