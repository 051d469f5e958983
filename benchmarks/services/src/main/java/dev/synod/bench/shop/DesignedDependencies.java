package dev.synod.bench.shop;

import dev.synod.spring.call.CallInterceptors;
import dev.synod.spring.call.CallPolicies;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Leaves each call to the starter, and holds no connection during a request. */
@Component
@Profile("designed")
final class DesignedDependencies implements Dependencies {

  private final CallPolicies policies;
  private final CallInterceptors interceptors;
  private final RestClient.Builder builder;
  private final Map<String, RestClient> clients = new ConcurrentHashMap<>();

  DesignedDependencies(
      CallPolicies policies, CallInterceptors interceptors, RestClient.Builder builder) {
    this.policies = policies;
    this.interceptors = interceptors;
    this.builder = builder;
  }

  /** The statements that write have the key of the request in their conditions. */
  @Override
  public <T> T query(String dataClass, String operation, Supplier<T> statement) {
    return policies.to(dataClass, operation).idempotent(statement::get);
  }

  @Override
  public void request(String service, Consumer<RestClient> request) {
    request.accept(
        clients.computeIfAbsent(
            service, name -> builder.clone().requestInterceptor(interceptors.to(name)).build()));
  }

  @Override
  public void holding(Runnable call) {
    call.run();
  }
}
