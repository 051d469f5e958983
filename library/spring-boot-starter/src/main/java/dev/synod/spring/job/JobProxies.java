package dev.synod.spring.job;

import dev.synod.spring.StartRefusedException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotationUtils;

/** Creates proxies that intercept the methods with {@link OnOneInstance}. */
final class JobProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor
    implements MethodInterceptor {

  private static final long serialVersionUID = 1;

  private final transient Supplier<Jobs> jobs;
  private final transient UnaryOperator<String> resolver;
  private final transient Map<Method, Job> known = new ConcurrentHashMap<>();

  /**
   * Creates the post-processor.
   *
   * @param jobs resolved when the first job runs
   * @param resolver of placeholders and expressions
   */
  JobProxies(Supplier<Jobs> jobs, UnaryOperator<String> resolver) {
    this.jobs = jobs;
    this.resolver = resolver;
    this.advisor =
        new DefaultPointcutAdvisor(
            AnnotationMatchingPointcut.forMethodAnnotation(OnOneInstance.class), this);
    setProxyTargetClass(true);
    setBeforeExistingAdvisors(true); // the lock is held until a transaction has committed
    setOrder(LOWEST_PRECEDENCE - 1); // before the post-processor of @Scheduled
  }

  /** Reads the annotations at the start, so that mistakes are reported early. */
  @Override
  protected boolean isEligible(Class<?> type) {
    boolean eligible = super.isEligible(type);
    if (eligible) {
      MethodIntrospector.selectMethods(
              type, (Method method) -> AnnotationUtils.findAnnotation(method, OnOneInstance.class))
          .forEach((method, how) -> {
            check(type, method);
            known.put(method, Job.of(method, how, resolver));
          });
    }
    return eligible;
  }

  private static void check(Class<?> type, Method method) {
    int unseen = Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL;
    if (method.getReturnType() != void.class
        || (method.getModifiers() & unseen) != 0
        || Modifier.isFinal(type.getModifiers())) {
      throw new StartRefusedException(
          "%s cannot run on one instance only.".formatted(method),
          "Let it return void, and be neither private nor static nor final, nor in a final class.",
          null);
    }
  }

  @Override
  public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
    Job job = known.get(invocation.getMethod());
    if (job == null) {
      throw new IllegalStateException(invocation.getMethod() + " was not there at the start");
    }
    try {
      jobs.get().run(job, ZonedDateTime.now(ZoneId.systemDefault()), () -> proceed(invocation));
    } catch (InterruptedException shutDown) {
      Thread.currentThread().interrupt();
    }
    return null;
  }

  private static void proceed(MethodInvocation invocation) throws Exception {
    try {
      invocation.proceed();
    } catch (Exception | Error failure) {
      throw failure;
    } catch (Throwable neither) {
      throw new IllegalStateException(neither);
    }
  }
}
