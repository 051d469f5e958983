package dev.synod.spring.call;

import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.lease.Leases;
import dev.synod.spring.PropertyCheck;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.net.http.HttpClient;
import java.util.List;
import java.util.UUID;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.web.client.RestClient;

/** The client of one process for a {@link PaymentProvider}, with the starter's call settings. */
record BankClient(CallPolicies policies, RestClient intercepted, RestClient plain) {

  /** Successes that keep the random rejections of the circuit breaker out of the tests. */
  private static final int EARLIER_CALLS = 200;

  private static final JdkClientHttpRequestFactory CONNECTIONS =
      new JdkClientHttpRequestFactory(
          HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());

  /**
   * Creates a client for the service "bank". The service "outer" has a policy that wraps other
   * code.
   *
   * @param settings further properties, such as {@code bank.max-attempts=1}
   */
  static BankClient of(PaymentProvider provider, String... settings) {
    MockEnvironment environment = new MockEnvironment();
    for (String service : List.of("bank", "outer")) {
      environment.setProperty("synod.calls." + service + ".timeout-duration", "1m");
      environment.setProperty("synod.calls." + service + ".wait-duration", "0");
      environment.setProperty("synod.calls." + service + ".client-retries-disabled", "true");
    }
    environment.setProperty("synod.calls.bank.idempotency-key", "true");
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      environment.setProperty("synod.calls." + parts[0], parts[1]);
    }
    var none = new DefaultListableBeanFactory();
    CallPolicies policies =
        new CallAutoConfiguration()
            .synodCallPolicies(
                PropertyCheck.bind(Binder.get(environment), CallProperties.class),
                none.getBeanProvider(Leases.class),
                none.getBeanProvider(MeterRegistry.class),
                none.getBeanProvider(ObservationRegistry.class),
                environment);
    for (int call = 0; call < EARLIER_CALLS; call++) {
      policies.to("bank").idempotent(() -> true);
      policies.to("outer").once(() -> true);
    }
    RestClient plain =
        RestClient.builder().baseUrl(provider.url()).requestFactory(CONNECTIONS).build();
    var interceptor = new CallInterceptors(policies).to("bank");
    return new BankClient(policies, plain.mutate().requestInterceptor(interceptor).build(), plain);
  }

  void charge(String body) {
    intercepted.post().uri("/charges").body(body).retrieve().toBodilessEntity();
  }

  void charge(String name, String body) {
    intercepted
        .post()
        .uri("/charges")
        .header(CallInterceptors.REQUEST_NAME, name)
        .body(body)
        .retrieve()
        .toBodilessEntity();
  }

  /** Prepares a request with a key of the application, through the interceptor. */
  RestClient.ResponseSpec post(String path, UUID key, String body) {
    return intercepted
        .post()
        .uri(path)
        .header("Idempotency-Key", key.toString())
        .body(body)
        .retrieve();
  }

  /** Sends a key of the application in a wrapped call, without the interceptor. */
  void chargeWithKey(String key, String body) {
    policies
        .to("bank")
        .keyed(
            new IdempotencyKey(key),
            same ->
                plain
                    .post()
                    .uri("/charges")
                    .header("Idempotency-Key", same.value())
                    .body(body)
                    .retrieve()
                    .toBodilessEntity());
  }
}
