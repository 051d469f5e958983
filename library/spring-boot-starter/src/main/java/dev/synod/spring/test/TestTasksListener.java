package dev.synod.spring.test;

import dev.synod.patterns.task.TestTasks;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/** Keeps the tasks and the time of one test from reaching the next through a cached context. */
final class TestTasksListener extends AbstractTestExecutionListener {

  /** After a test, this runs between the end of its transaction and {@code @DirtiesContext}. */
  private static final int ORDER = 3_500;

  @Override
  public int getOrder() {
    return ORDER;
  }

  @Override
  public void afterTestMethod(TestContext test) {
    if (TestTasksCustomizerFactory.isEnabled(test.getTestClass()) && test.hasApplicationContext()) {
      test.getApplicationContext()
          .getBean(TestTasksCustomizerFactory.BEAN, TestTasks.class)
          .reset();
    }
  }
}
