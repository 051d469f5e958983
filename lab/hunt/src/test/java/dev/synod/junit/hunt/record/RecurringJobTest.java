package dev.synod.junit.hunt.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.hunt.call.BeanMethod;
import dev.synod.junit.hunt.result.Operation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.annotation.Scheduled;

class RecurringJobTest {

  /** Stands for the annotation of the starter, on which this module does not depend. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Recurring {}

  interface Jobs {
    @Recurring
    void once();

    @Scheduled(cron = "@daily")
    void everywhere();
  }

  @Test
  void aRecurringMethodIsAJobAndIsToldFromAScheduledOne() throws Exception {
    Method once = Jobs.class.getMethod("once");

    assertThat(Operations.kindOf(once)).isEqualTo(Operation.Kind.JOB);
    assertThat(BeanMethod.isRecurring(once)).isTrue();
    assertThat(BeanMethod.isRecurring(Jobs.class.getMethod("everywhere"))).isFalse();
  }
}
