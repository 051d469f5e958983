package dev.synod.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.examples.orders.Checkout.Payment;
import dev.synod.patterns.task.TestTasks;
import dev.synod.spring.test.AutoConfigureTestTasks;
import dev.synod.testing.Large;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;

@Large
@SpringBootTest(properties = {"spring.datasource.url=jdbc:h2:mem:shop", "shop.payment-timeout=3d"})
@AutoConfigureTestTasks
class PaymentTimeoutTest {
  @Autowired TestTasks tasks;
  @Autowired Orders orders;
  @Autowired JdbcClient database;

  @Test
  void anUnpaidOrderReleasesItsStockAfterThreeDays() {
    orders.order("17", new Order("hat", 2, "7 Hat Lane"), null);

    tasks.advance(Duration.ofHours(71));
    assertThat(reservedHats()).isEqualTo(2);

    tasks.advance(Duration.ofHours(1));
    assertThat(reservedHats()).isZero();
    assertThat(state("17")).isEqualTo("canceled");
    assertThat(orders.pay("17", new Payment("card")).getStatusCode()).isEqualTo(HttpStatus.GONE);
  }

  private String state(String id) {
    return database
        .sql("select state from orders where id = ?")
        .param(id)
        .query(String.class)
        .single();
  }

  private int reservedHats() {
    return database.sql("select reserved from stock where item = 'hat'").query(int.class).single();
  }
}
