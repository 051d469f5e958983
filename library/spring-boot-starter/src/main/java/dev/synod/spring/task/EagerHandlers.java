package dev.synod.spring.task;

import dev.synod.patterns.schedule.QueueSchedules;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import java.lang.reflect.Executable;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.util.ReflectionUtils;

/**
 * Excludes the beans that may register handlers from {@code spring.main.lazy-initialization}.
 * Nothing would request such a bean on an instance that only runs tasks.
 */
record EagerHandlers(ConfigurableListableBeanFactory beans)
    implements LazyInitializationExcludeFilter {

  @Override
  public boolean isExcluded(String name, BeanDefinition definition, Class<?> type) {
    try {
      return isQueue(type)
          || (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition merged
              && Stream.ofNullable(merged.getResolvedFactoryMethod())
                  .anyMatch(EagerHandlers::receivesQueue))
          || isInjected(type);
    } catch (LinkageError | IllegalStateException optionalDependency) {
      return false;
    }
  }

  private static boolean isInjected(Class<?> bean) {
    return Stream.of(bean.getDeclaredConstructors()).anyMatch(EagerHandlers::receivesQueue)
        || Stream.of(ReflectionUtils.getAllDeclaredMethods(bean))
            .anyMatch(EagerHandlers::receivesQueue)
        || ReflectionUtils.findField(bean, null, TaskQueues.class) != null
        || ReflectionUtils.findField(bean, null, Tasks.class) != null
        || ReflectionUtils.findField(bean, null, RecurringTasks.class) != null;
  }

  private static boolean receivesQueue(Executable executable) {
    return Stream.of(executable.getParameterTypes()).anyMatch(EagerHandlers::isQueue);
  }

  private static boolean isQueue(Class<?> type) {
    return type == TaskQueues.class
        || type == Tasks.class
        || type == RecurringTasks.class
        || type == QueueSchedules.class;
  }
}
