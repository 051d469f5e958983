package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.task.TaskAutoConfiguration;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/** Auto-configuration for recurring tasks. */
@AutoConfiguration(after = TaskAutoConfiguration.class)
@ImportRuntimeHints(ScheduleHints.class)
public final class ScheduleAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnSingleCandidate(TaskQueues.class)
  RecurringTasks synodRecurringTasks(TaskQueues queues) {
    return RecurringTasks.of(queues);
  }

  @Bean
  static RecurringBeans synodRecurringBeans(ConfigurableListableBeanFactory beans) {
    return new RecurringBeans(beans);
  }

  @Bean
  @ConditionalOnSingleCandidate(TaskQueues.class)
  ScheduleTableCheck synodScheduleTableCheck(TaskQueues queues) {
    return new ScheduleTableCheck(queues);
  }
}
