package dev.synod.junit.spring;

import dev.synod.junit.jdbc.Sandbox;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ReflectionUtils;

/**
 * Gives a {@link Simulated} class a sandbox, and each of its methods one within that.
 *
 * <p>This is a listener of Spring, which creates one for each test class, because an extension of
 * JUnit cannot run before {@code @Sql}. The context itself starts on the real database: Spring
 * caches it for later classes, which need the schema that it has created.
 */
final class Sandboxes implements TestExecutionListener, Ordered {

  /** After dependency injection and {@code @DirtiesContext}, before transactions and scripts. */
  private static final int ORDER = 3_500;

  /** The listener of the innermost class that this thread runs. */
  private static final ThreadLocal<@Nullable Sandboxes> RUNNING = new ThreadLocal<>();

  private @Nullable Sandboxes enclosing;
  private @Nullable TestContext test;
  private @Nullable Application application;
  private @Nullable Sandbox ofClass;
  private @Nullable Sandbox ofMethod;

  /** Adds the listener to a test whose {@code @TestExecutionListeners} replace the defaults. */
  static void install(ExtensionContext context) {
    Method getter =
        Objects.requireNonNull(
            ReflectionUtils.findMethod(
                SpringExtension.class, "getTestContextManager", ExtensionContext.class));
    ReflectionUtils.makeAccessible(getter);
    if (ReflectionUtils.invokeMethod(getter, null, context) instanceof TestContextManager tests
        && tests.getTestExecutionListeners().stream().noneMatch(Sandboxes.class::isInstance)) {
      Sandboxes listener = new Sandboxes();
      tests.getTestExecutionListeners().addFirst(listener);
      listener.beforeTestClass(tests.getTestContext());
    }
  }

  /**
   * Applies the sandbox of the calling thread's class, if its context has started meanwhile.
   * Loading the context any earlier would precede the start of the class's containers.
   */
  static void applyToNewContext() {
    Sandboxes running = RUNNING.get();
    if (running != null && running.application == null) {
      running.apply();
    }
  }

  /** Before Spring 7, the instance around a nested test has the beans of its own context. */
  static void refuseSetUpInAnotherContext(ExtensionContext context) {
    ApplicationContext beans = SpringExtension.getApplicationContext(context);
    for (Object outer : context.getRequiredTestInstances().getEnclosingInstances()) {
      if (Settings.coverClass(outer.getClass()) || !hasSetUp(outer.getClass())) {
        continue;
      }
      for (Field field : Reflection.fields(outer)) {
        Map<String, ?> own =
            field.isAnnotationPresent(Autowired.class)
                ? beans.getBeansOfType(field.getType(), false, true)
                : Map.of();
        if (!own.isEmpty() && !own.containsValue(ReflectionUtils.getField(field, outer))) {
          throw new IllegalStateException(
              ("%s.%s is a bean of another application context, so the set-up would change the real"
                      + " database instead of its clone. Move @Simulated to %1$s.")
                  .formatted(outer.getClass().getSimpleName(), field.getName()));
        }
      }
    }
  }

  private static boolean hasSetUp(Class<?> type) {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
        .anyMatch(method ->
            method.isAnnotationPresent(BeforeEach.class)
                || method.isAnnotationPresent(AfterEach.class));
  }

  private void apply() {
    if (test != null && test.hasApplicationContext()) {
      application = Application.of(test.getApplicationContext());
      application.use(ofClass);
    }
  }

  @Override
  public int getOrder() {
    return ORDER;
  }

  @Override
  public void beforeTestClass(TestContext context) {
    if (Settings.coverClass(context.getTestClass())) {
      test = context;
      enclosing = RUNNING.get();
      ofClass = Sandbox.within(enclosing == null ? null : enclosing.ofClass);
      RUNNING.set(this);
      apply();
    }
  }

  @Override
  public void prepareTestInstance(TestContext context) {
    apply();
  }

  @Override
  public void beforeTestMethod(TestContext context) {
    if (Settings.anywhereIn(context.getTestClass()).isEmpty()) {
      return;
    }
    boolean simulated = SimulatedExtension.isSimulated(context.getTestMethod());
    // Ordinary methods that have an order may build on each other's data.
    if (simulated
        || (ofClass != null
            && !AnnotatedElementUtils.hasAnnotation(
                context.getTestClass(), TestMethodOrder.class))) {
      ofMethod = Sandbox.within(ofClass);
    }
    Sandbox sandbox = ofMethod == null ? ofClass : ofMethod;
    application = Application.of(context.getApplicationContext());
    application.use(sandbox);
    if (simulated && sandbox != null) {
      application.instances().getFirst().dataSources().wrappers().forEach(sandbox::add);
    }
  }

  @Override
  public void afterTestMethod(TestContext context) {
    try {
      leave(ofMethod, ofClass);
    } finally {
      ofMethod = null;
    }
  }

  @Override
  public void afterTestClass(TestContext context) {
    if (ofClass != null) {
      RUNNING.set(enclosing);
      leave(ofClass, null);
      if (enclosing != null) {
        enclosing.apply();
      }
    }
  }

  private void leave(@Nullable Sandbox ended, @Nullable Sandbox next) {
    try (ended) {
      if (ended != null && application != null) {
        application.use(next);
        application.forgetData();
      }
    }
  }
}
