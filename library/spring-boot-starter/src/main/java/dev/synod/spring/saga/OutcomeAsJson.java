package dev.synod.spring.saga;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.synod.patterns.saga.SagaOutcome;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.module.SimpleModule;

/** Writes how a saga has ended into its JSON: {@code {"outcome": "completed", "data": …}}. */
@AutoConfiguration(
    beforeName = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration")
@ConditionalOnClass(JacksonModule.class)
public final class OutcomeAsJson {

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "outcome")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = SagaOutcome.Completed.class, name = "completed"),
    @JsonSubTypes.Type(value = SagaOutcome.Compensated.class, name = "compensated"),
    @JsonSubTypes.Type(value = SagaOutcome.Parked.class, name = "parked"),
    @JsonSubTypes.Type(value = SagaOutcome.UnderWay.class, name = "under-way")
  })
  private interface Named {}

  @Bean
  JacksonModule synodSagaOutcomes() {
    return new SimpleModule("synod").setMixInAnnotation(SagaOutcome.class, Named.class);
  }
}
