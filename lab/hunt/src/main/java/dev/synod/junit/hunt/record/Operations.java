package dev.synod.junit.hunt.record;

import dev.synod.junit.hunt.call.BeanMethod;
import dev.synod.junit.hunt.call.Wiring;
import dev.synod.junit.hunt.result.Operation;
import dev.synod.junit.reflect.Members;
import dev.synod.junit.spring.Mocks;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.asm.Type;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Repository;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The methods of a context's beans that are operations of the application. */
final class Operations {

  private static final boolean WEB =
      ClassUtils.isPresent("org.springframework.web.bind.annotation.RequestMapping", null);

  private final Wiring wiring;
  private final MainClasses main;
  private final Map<String, Optional<BeanMethod>> methods = new ConcurrentHashMap<>();

  Operations(Wiring wiring, MainClasses main) {
    this.wiring = wiring;
    this.main = main;
  }

  static Operation.Kind kindOf(Method method) {
    if (Listeners.isListener(method)) {
      return Operation.Kind.LISTENER;
    }
    return Listeners.annotations(method, "Scheduled").findAny().isPresent()
            || BeanMethod.isRecurring(method)
        ? Operation.Kind.JOB
        : Operation.Kind.SERVICE;
  }

  /**
   * Returns null unless a call of this method is to be recorded.
   *
   * @param signature the name and the descriptor
   */
  @Nullable BeanMethod methodOf(String bean, String signature) {
    // The search calls the bean's proxy, and so comes back here, which computeIfAbsent forbids.
    String key = bean + " " + signature;
    if (methods.putIfAbsent(key, Optional.empty()) == null) {
      methods.put(key, find(bean, signature));
    }
    return methods.getOrDefault(key, Optional.empty()).orElse(null);
  }

  private Optional<BeanMethod> find(String name, String signature) {
    Object bean = wiring.context().getBean(name);
    Class<?> type = classOf(bean);
    if (!main.has(type) || Mocks.isMock(bean)) {
      return Optional.empty();
    }
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
        .filter(method -> signature.equals(method.getName() + Type.getMethodDescriptor(method)))
        .findFirst()
        .map(BridgeMethodResolver::findBridgedMethod)
        .filter(method -> main.has(method.getDeclaringClass()))
        .filter(method -> kindOf(method) != Operation.Kind.SERVICE || isService(type, method))
        .map(method -> new BeanMethod(name, knownAs(type, method), method));
  }

  static Class<?> classOf(Object bean) {
    Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    return type.getName().contains("$MockitoMock$") ? type.getSuperclass() : type;
  }

  /** Tests use repositories for their set-up. */
  private static boolean isService(Class<?> type, Method method) {
    return !Modifier.isProtected(method.getModifiers())
        && !ReflectionUtils.isObjectMethod(method)
        && !AnnotatedElementUtils.hasAnnotation(type, Repository.class)
        && !AnnotatedElementUtils.hasAnnotation(type, Configuration.class)
        && !Members.is(type, "org.springframework.data.repository.Repository")
        && !type.getSimpleName().matches(".*(Repository|Dao|DAO)(Impl)?");
  }

  /** An interface names the operation if it stands for this class alone. */
  private Class<?> knownAs(Class<?> type, Method method) {
    for (Class<?> contract : ClassUtils.getAllInterfacesForClass(type)) {
      if (main.has(contract)
          && (contract.equals(type.getEnclosingClass())
              || type.getSimpleName().contains(contract.getSimpleName()))
          && ClassUtils.hasAtLeastOneMethodWithName(contract, method.getName())
          && wiring.context().getBeanNamesForType(contract, true, false).length <= 1) {
        return contract;
      }
    }
    return type;
  }

  /** Returns the write endpoints, listeners and jobs that the context has. */
  List<Operation> declared() {
    List<Operation> all = new ArrayList<>();
    if (RecordedContext.SERVLETS) {
      all.addAll(Routes.of(wiring.context(), main));
    }
    var factory = wiring.context().getBeanFactory();
    for (String name : factory.getBeanDefinitionNames()) {
      Object bean = factory.getSingleton(name);
      if (bean != null && main.has(classOf(bean))) {
        all.addAll(listenersAndJobs(classOf(bean)));
      }
    }
    return all;
  }

  /** Returns those of the whole application, of which a slice has only some. */
  List<Operation> scanned() {
    List<Operation> all = new ArrayList<>();
    for (Class<?> type : main.scan(wiring.context())) {
      all.addAll(listenersAndJobs(type));
      if (WEB) {
        all.addAll(Endpoints.of(type, wiring.context().getEnvironment()));
      }
    }
    return all;
  }

  private List<Operation> listenersAndJobs(Class<?> type) {
    return Arrays.stream(
            ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
        .filter(method -> kindOf(method) != Operation.Kind.SERVICE)
        .map(method ->
            new Operation(
                kindOf(method),
                new BeanMethod("", knownAs(type, method), method).name(),
                Places.of(method),
                Arrays.stream(method.getParameters())
                    .map(each ->
                        new Operation.Input(
                            Operation.Source.ARGUMENT,
                            each.getName(),
                            Examples.json(each.getParameterizedType())))
                    .toList()))
        .sorted(Comparator.comparing(Operation::name))
        .toList();
  }
}
