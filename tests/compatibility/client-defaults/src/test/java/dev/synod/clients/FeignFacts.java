package dev.synod.clients;

import feign.Feign;
import feign.Request;
import feign.RequestLine;
import feign.Retryer;
import feign.codec.Encoder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignAutoConfiguration;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;

/** Feign alone, and as Spring Cloud configures it. */
final class FeignFacts {

  private static final String CLOUD = "Spring Cloud OpenFeign";

  interface Payments {
    @RequestLine("POST")
    void charge(String order);
  }

  @FeignClient(name = "payments", url = "${payments.url}")
  interface CloudPayments {
    @PostMapping
    void charge(@RequestBody String order);

    @PostMapping
    void confirm();
  }

  @EnableFeignClients(clients = CloudPayments.class)
  static class Clients {

    /** Spring's encoder would need the message converters of a web application. */
    @Bean
    Encoder encoder() {
      return (body, type, request) -> request.body((String) body);
    }
  }

  private FeignFacts() {}

  @Fact(of = "Feign", when = "Feign.builder(): POST loses its connection")
  static String dropped(Setting setting) throws IOException {
    Feign.Builder builder = Feign.builder();
    if (setting.is("retryer(Retryer.NEVER_RETRY)")) {
      builder.retryer(Retryer.NEVER_RETRY);
    }
    return HttpStub.count(
        HttpStub.DROP, stub -> builder.target(Payments.class, stub.url()).charge("order=42"));
  }

  @Fact(of = CLOUD, when = "POST loses its connection, without feign-hc5")
  static String cloudDropped(Setting setting) throws IOException {
    return withoutApache(client -> client.charge("order=42"));
  }

  @Fact(of = CLOUD, when = "POST with no body loses its connection, without feign-hc5")
  static String cloudDroppedWithoutBody(Setting setting) throws IOException {
    return withoutApache(CloudPayments::confirm);
  }

  private static String withoutApache(Consumer<CloudPayments> call) throws IOException {
    return call(
        HttpStub.DROP, Map.of("spring.cloud.openfeign.httpclient.hc5.enabled", "false"), call);
  }

  @Fact(of = CLOUD, when = "POST gets 503, with feign-hc5")
  static String cloudBusy(Setting setting) throws IOException {
    return call("503 Unavailable", setting.properties(), client -> client.charge("order=42"));
  }

  private static String call(
      String response, Map<String, Object> properties, Consumer<CloudPayments> call)
      throws IOException {
    return HttpStub.count(
        response,
        stub -> {
          try (var context = start(stub.url(), properties)) {
            call.accept(context.getBean(CloudPayments.class));
          }
        });
  }

  @Fact(of = CLOUD, when = "Connect and read timeouts")
  static String cloudTimeouts(Setting setting) throws Exception {
    try (var context = start("http://127.0.0.1/", setting.properties())) {
      Object handler = Proxy.getInvocationHandler(context.getBean(CloudPayments.class));
      Object method =
          ((Map<?, ?>) Reflection.field(handler, "dispatch")).values().iterator().next();
      var options =
          (Request.Options) Reflection.field(method, "methodHandlerConfiguration", "options");
      return Words.millis(options.connectTimeoutMillis())
          + ", "
          + Words.millis(options.readTimeoutMillis());
    }
  }

  private static AnnotationConfigApplicationContext start(
      String url, Map<String, Object> settings) {
    Map<String, Object> properties = new HashMap<>(settings);
    properties.put("payments.url", url);
    return BootContext.start(
        properties, FeignFacts.class.getClassLoader(), FeignAutoConfiguration.class, Clients.class);
  }
}
