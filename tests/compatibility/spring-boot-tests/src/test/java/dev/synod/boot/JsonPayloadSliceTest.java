package dev.synod.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.synod.patterns.schedule.RecurringTasks;
import dev.synod.patterns.schedule.Schedule;
import dev.synod.patterns.task.TaskOperator;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.test.AutoConfigureTestTasks;
import dev.synod.testing.Large;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.AutoConfigureJson;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Payloads pass through the mapper that this line of Spring Boot configures. */
@Line.JdbcSlice
@AutoConfigureJson
@AutoConfigureTestTasks
@TestPropertySource(
    properties = {
      "logging.level.root=error",
      "spring.main.banner-mode=off",
      "spring.jackson.time-zone=Asia/Tokyo",
      "spring.jackson.property-naming-strategy=SNAKE_CASE"
    })
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Line.Tier
@Large
class JsonPayloadSliceTest {

  @Autowired TestTasks tasks;
  @Autowired TaskQueues queues;

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  sealed interface Method {}

  record Card(String lastDigits) implements Method {}

  record Invoice(Method paidBy, Optional<String> note, byte[] pdf, ZonedDateTime due) {}

  @Test
  void aTaskAndAScheduleCarryWhatOnlyTheMapperCanWrite() {
    List<Invoice> handled = new ArrayList<>();
    Tasks<Invoice> invoices = queues.of("invoice", Invoice.class, (one, task) -> handled.add(one));
    ZonedDateTime due = ZonedDateTime.parse("2030-01-02T03:04:05+01:00[Europe/Paris]");
    Invoice invoice = new Invoice(new Card("42"), Optional.of("Åsa"), new byte[] {1, -2}, due);

    invoices.add("17", invoice);
    RecurringTasks.of(queues)
        .schedulesOf("invoice", Invoice.class)
        .put("daily", Schedule.every(Duration.ofDays(1)), invoice);

    TaskOperator operator = queues.operator();
    assertThat(operator.payload(operator.find("invoice", "17").orElseThrow()).orElseThrow())
        .contains("\"paid_by\":{\"kind\":\"card\",\"last_digits\":\"42\"}");
    tasks.advance(Duration.ofDays(1));
    assertThat(handled)
        .hasSizeGreaterThan(1)
        .allSatisfy(each -> {
          assertThat(each).usingRecursiveComparison().isEqualTo(invoice);
          assertThat(each.due().toString()).isEqualTo(due.toString());
        });
  }
}
