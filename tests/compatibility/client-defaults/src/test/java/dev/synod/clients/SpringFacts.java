package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Array;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/** Which transport Spring selects, and what it changes about it. */
final class SpringFacts {

  private record Transport(String name, String factory, String library) {}

  private static final List<Transport> TRANSPORTS =
      List.of(
          new Transport("Apache", "HttpComponents", "org.apache.hc."),
          new Transport("Jetty", "Jetty", "org.eclipse.jetty."),
          new Transport("Reactor Netty", "Reactor", "reactor.netty."),
          new Transport("OkHttp", "OkHttp", "okhttp3."),
          new Transport("JDK HttpClient", "Jdk", ""),
          new Transport("HttpURLConnection", "Simple", ""));

  private interface Selection {
    Object factory(ClassLoader loader) throws Exception;
  }

  private SpringFacts() {}

  @Fact(of = "Spring Boot", when = "Injected RestClient.Builder")
  static String injected(Setting setting) throws Exception {
    return order(loader -> injectedFactory(setting.properties(), loader));
  }

  @Fact(of = "Spring Boot", when = "RestTemplateBuilder")
  static String templateBuilder(Setting setting) throws Exception {
    String moved = "org.springframework.boot.restclient.RestTemplateBuilder";
    return order(loader -> {
      Class<?> type =
          loader.loadClass(
              ClassUtils.isPresent(moved, loader)
                  ? moved
                  : moved.replace("restclient", "web.client"));
      var constructor = type.getConstructors()[0];
      Object builder =
          constructor.newInstance(
              Array.newInstance(constructor.getParameterTypes()[0].componentType(), 0));
      return type.getMethod("buildRequestFactory").invoke(builder);
    });
  }

  @Fact(of = "Spring Framework", when = "RestClient.create(), RestClient.builder()")
  static String created(Setting setting) throws Exception {
    return order(SpringFacts::createdFactory);
  }

  private static Object createdFactory(ClassLoader loader) throws Exception {
    Object client = loader.loadClass(RestClient.class.getName()).getMethod("create").invoke(null);
    return Reflection.field(client, "clientRequestFactory");
  }

  @SuppressWarnings({"deprecation", "removal"}) // Services still use it.
  @Fact(of = "Spring Framework", when = "new RestTemplate()")
  static String template(Setting setting) {
    return transport(new RestTemplate().getRequestFactory()).name();
  }

  /** Removes the selected library from the class path, until the JDK's own client is selected. */
  private static String order(Selection selection) throws Exception {
    List<String> names = new ArrayList<>();
    List<String> hidden = new ArrayList<>();
    while (true) {
      ClassLoader loader = new HidingLoader(hidden);
      // Spring Boot looks here. ClassPath restores the loader after the check.
      Thread.currentThread().setContextClassLoader(loader);
      Transport selected = transport(selection.factory(loader));
      assertThat(names).doesNotContain(selected.name());
      names.add(selected.name());
      if (selected.library().isEmpty()) {
        return String.join(", ", names);
      }
      hidden.add(selected.library());
    }
  }

  private static Transport transport(Object factory) {
    String name = factory.getClass().getSimpleName();
    return TRANSPORTS.stream()
        .filter(one -> name.startsWith(one.factory()))
        .findFirst()
        .orElseThrow();
  }

  private static Object injectedFactory(Map<String, Object> properties, ClassLoader loader)
      throws Exception {
    try (var context = BootContext.start(properties, loader)) {
      return Reflection.field(context.getBean("restClientBuilder"), "requestFactory");
    }
  }

  private static Object injectedFactory(String transport, Setting setting) throws Exception {
    Map<String, Object> properties = new HashMap<>(setting.properties());
    properties.put("spring.http.client.factory", transport);
    properties.put("spring.http.clients.imperative.factory", transport);
    return injectedFactory(properties, SpringFacts.class.getClassLoader());
  }

  @Fact(of = "Spring Boot", when = "Read timeout on JDK HttpClient")
  static String jdkTimeout(Setting setting) throws Exception {
    return Words.time((Duration) Reflection.field(injectedFactory("jdk", setting), "readTimeout"));
  }

  @Fact(of = "Spring Boot", when = "Read timeout on JDK HttpClient, with the property of Boot 3")
  static String renamedProperty(Setting setting) throws Exception {
    return jdkTimeout(setting);
  }

  @Fact(of = "Spring Boot", when = "Read timeout on Jetty")
  static String jettyTimeout(Setting setting) throws Exception {
    return Words.millis((long) Reflection.field(injectedFactory("jetty", setting), "readTimeout"));
  }

  @Fact(of = "Spring Boot", when = "Read timeout on Reactor Netty")
  static String reactorTimeout(Setting setting) throws Exception {
    return ReactorFacts.responseTimeout(injectedFactory("reactor", setting));
  }

  @Fact(of = "Spring Framework", when = "Read timeout of RestClient.create() on Reactor Netty")
  static String createdReactorTimeout(Setting setting) throws Exception {
    return ReactorFacts.responseTimeout(
        createdFactory(new HidingLoader(List.of("org.apache.hc.", "org.eclipse.jetty."))));
  }

  @Fact(of = "Spring Boot", when = "Read timeout of new RestTemplate()")
  @SuppressWarnings({"deprecation", "removal"}) // Services still use it.
  static String templateTimeout(Setting setting) throws Exception {
    try (var context =
        BootContext.start(
            setting.properties(), SpringFacts.class.getClassLoader(), RestTemplate.class)) {
      return Words.millis(
          (int)
              Reflection.field(
                  context.getBean(RestTemplate.class).getRequestFactory(), "readTimeout"));
    }
  }

  @Fact(of = "Spring Boot", when = "POST gets 503 on Apache")
  static String apacheRetry(Setting setting) throws Exception {
    var factory = (ClientHttpRequestFactory) injectedFactory("http-components", setting);
    return post("503 Unavailable", factory);
  }

  @Fact(of = "Spring Framework", when = "POST loses its connection on HttpURLConnection")
  static String simpleRetry(Setting setting) throws Exception {
    return post(HttpStub.DROP, new SimpleClientHttpRequestFactory());
  }

  private static String post(String response, ClientHttpRequestFactory factory) throws IOException {
    RestClient client = RestClient.builder().requestFactory(factory).build();
    return HttpStub.count(
        response,
        stub -> {
          client.get().uri(stub.healthUrl()).retrieve().toBodilessEntity();
          client.post().uri(stub.url()).body("order=42").retrieve().toBodilessEntity();
        });
  }

  @Fact(of = "Spring Framework", when = "RestClient statement ends in retrieve()")
  static String retrieve(Setting setting) throws IOException {
    boolean terminal = setting.is("retrieve().toBodilessEntity()");
    RestClient client = RestClient.create();
    return HttpStub.count(
        "200 OK",
        stub -> {
          var response = client.post().uri(stub.url()).body("order=42").retrieve();
          if (terminal) {
            response.toBodilessEntity();
          }
        });
  }
}
