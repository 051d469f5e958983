package dev.synod.spring.test;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.task.ManualTime;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.TestTasks;
import java.time.Clock;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Replaces the application's queues and clocks with ones that a test controls. */
final class ManualBeans implements BeanPostProcessor {
  private static final boolean HAS_TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronizationManager",
          ManualBeans.class.getClassLoader());

  private final ListableBeanFactory beans;
  private final ManualTime time = new ManualTime(new JvmHost());
  private volatile @Nullable TestTasks tasks;

  ManualBeans(ListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof TaskQueues queues) {
      return replace(queues, name);
    }
    // A clock of another class may be injected by that class, or be a mock.
    if (bean instanceof InstantSource source && bean.getClass().getClassLoader() == null) {
      return time.following(bean instanceof Clock clock ? clock : source.withZone(ZoneOffset.UTC));
    }
    return bean;
  }

  private TaskQueues replace(TaskQueues real, String name) {
    if (!real.declared().isEmpty()) {
      throw new IllegalStateException(
          ("@AutoConfigureTestTasks cannot replace the bean '%s', because its factory method"
                  + " declares the queues %s. Declare them in other beans")
              .formatted(name, real.declared()));
    }
    real.close();
    TestTasks created = TestTasks.over(real.runtime(), time, ManualBeans::requireNoTransaction);
    tasks = created;
    return created.queues();
  }

  TestTasks tasks() {
    List<String> names = List.of(beans.getBeanNamesForType(TaskQueues.class));
    if (names.size() != 1) {
      throw new IllegalStateException(
          ("@AutoConfigureTestTasks needs one TaskQueues bean, but the context has %s. Use it with"
                  + " @SpringBootTest, @DataJpaTest, @JdbcTest or @DataJdbcTest")
              .formatted(names.isEmpty() ? "none" : names));
    }
    beans.getBean(names.getFirst());
    return Objects.requireNonNull(tasks, "the TaskQueues bean was registered as an instance");
  }

  private static void requireNoTransaction() {
    if (HAS_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive()) {
      throw new IllegalStateException(
          "TestTasks cannot be used in a transaction, because handlers see only committed tasks and"
              + " data. Annotate the test with @Transactional(propagation = NOT_SUPPORTED), or"
              + " first call TestTransaction.flagForCommit() and TestTransaction.end()");
    }
  }
}
