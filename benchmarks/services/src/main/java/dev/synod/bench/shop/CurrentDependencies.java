package dev.synod.bench.shop;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;

/** Retries every failed request at once, and calls the bank within a transaction. */
@Component
@Profile("current")
final class CurrentDependencies implements Dependencies {

  private final TransactionTemplate transactions;
  private final RestClient http;
  private final RetryTemplate retries;

  CurrentDependencies(
      TransactionTemplate transactions,
      RestClient.Builder http,
      @Value("${shop.attempts}") int attempts) {
    this.transactions = transactions;
    this.http = http.build();
    this.retries =
        new RetryTemplate(
            RetryPolicy.builder().maxRetries(attempts - 1L).delay(Duration.ZERO).build());
  }

  @Override
  public <T> T query(String dataClass, String operation, Supplier<T> statement) {
    return statement.get();
  }

  @Override
  public void request(String service, Consumer<RestClient> request) {
    retries.invoke(() -> request.accept(http));
  }

  @Override
  public void holding(Runnable call) {
    transactions.executeWithoutResult(unused -> call.run());
  }
}
