package dev.synod.spring.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.saga.SagaOutcome;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

@Large
class OutcomeAsJsonTest {

  record Order(String item) {}

  private record Written(SagaOutcome<Order> outcome, String json) {}

  static Written[] outcomes() {
    return new Written[] {
      new Written(
          new SagaOutcome.Completed<>(new Order("hat")),
          "{'outcome':'completed','data':{'item':'hat'}}"),
      new Written(
          new SagaOutcome.Compensated<>(new Order("hat"), "sold out"),
          "{'outcome':'compensated','data':{'item':'hat'},'reason':'sold out'}"),
      new Written(
          new SagaOutcome.Parked<>("letter", "no paper"),
          "{'outcome':'parked','reason':'no paper','step':'letter'}"),
      new Written(
          new SagaOutcome.UnderWay<>("another process works on it"),
          "{'outcome':'under-way','reason':'another process works on it'}")
    };
  }

  @ParameterizedTest
  @MethodSource("outcomes")
  void jsonSaysHowTheSagaHasEnded(Written written) {
    Applications.withDatabase()
        .withConfiguration(AutoConfigurations.of(JacksonAutoConfiguration.class))
        .run(application -> {
          JsonMapper json = application.getBean(JsonMapper.class);
          TypeReference<SagaOutcome<Order>> type = new TypeReference<>() {};

          String text = json.writerFor(type).writeValueAsString(written.outcome());

          assertThat(json.readTree(text))
              .isEqualTo(json.readTree(written.json().replace('\'', '"')));
          assertThat(json.writeValueAsString(written.outcome())).isEqualTo(text);
          assertThat(json.readValue(text, type)).isEqualTo(written.outcome());
        });
  }
}
