package dev.synod.bench.shop;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.web.client.RestClient;

/** How a service calls others. Each call is named as in the requirements. */
interface Dependencies {

  /** Runs a statement in the database. */
  <T> T query(String dataClass, String operation, Supplier<T> statement);

  /** Sends a request to another service. */
  void request(String service, Consumer<RestClient> request);

  /** Runs a call that the requirements mark with {@code holds}. */
  void holding(Runnable call);
}
