package dev.synod.clients;

import java.util.Map;
import java.util.stream.Stream;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/** A context with only the auto-configuration of HTTP clients, in either version of Spring Boot. */
final class BootContext {

  private static final String BOOT = "org.springframework.boot.";

  private BootContext() {}

  static AnnotationConfigApplicationContext start(
      Map<String, Object> properties, ClassLoader loader, Class<?>... more) {
    var context = new AnnotationConfigApplicationContext();
    context.setClassLoader(loader);
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", properties));
    Stream.of(
            "autoconfigure.http.client.HttpClientAutoConfiguration",
            "autoconfigure.web.client.RestClientAutoConfiguration",
            "http.client.autoconfigure.HttpClientAutoConfiguration",
            "http.client.autoconfigure.imperative.ImperativeHttpClientAutoConfiguration",
            "restclient.autoconfigure.RestClientAutoConfiguration")
        .filter(name -> ClassUtils.isPresent(BOOT + name, loader))
        .forEach(name -> context.register(ClassUtils.resolveClassName(BOOT + name, loader)));
    Stream.of(more).forEach(context::register);
    context.refresh();
    return context;
  }
}
