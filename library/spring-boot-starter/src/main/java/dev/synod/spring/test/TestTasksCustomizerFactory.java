package dev.synod.spring.test;

import dev.synod.patterns.task.TestTasks;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Applies {@link AutoConfigureTestTasks} to a test's context. */
final class TestTasksCustomizerFactory implements ContextCustomizerFactory {
  static final String BEAN = "synodTestTasks";

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return isEnabled(testClass) ? new Customizer() : null;
  }

  static boolean isEnabled(Class<?> testClass) {
    return TestContextAnnotationUtils.hasAnnotation(testClass, AutoConfigureTestTasks.class);
  }

  /** All instances are equal, so annotated tests can share a cached context. */
  private record Customizer() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      ConfigurableListableBeanFactory beans = context.getBeanFactory();
      ManualBeans manual = new ManualBeans(beans);
      beans.addBeanPostProcessor(manual);
      RootBeanDefinition definition = new RootBeanDefinition(TestTasks.class, manual::tasks);
      definition.setLazyInit(false);
      ((BeanDefinitionRegistry) beans).registerBeanDefinition(BEAN, definition);
    }
  }
}
