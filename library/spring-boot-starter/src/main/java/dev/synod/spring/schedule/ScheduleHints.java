package dev.synod.spring.schedule;

import dev.synod.patterns.schedule.Occurrence;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.scheduling.support.CronExpression;

/** Lets a native image store occurrences and evaluate cron expressions. */
final class ScheduleHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    new BindingReflectionHintsRegistrar()
        .registerReflectionHints(hints.reflection(), Occurrence.class);
    hints.reflection().registerType(CronExpression.class, MemberCategory.INVOKE_PUBLIC_METHODS);
  }
}
