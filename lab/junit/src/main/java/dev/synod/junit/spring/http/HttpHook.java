package dev.synod.junit.spring.http;

import dev.synod.core.api.Internal;
import dev.synod.junit.run.Node;
import dev.synod.junit.run.RunThreads;
import dev.synod.junit.spring.hook.InstanceHook;
import dev.synod.junit.spring.remote.ActiveRun;
import dev.synod.junit.spring.remote.ClientSearch;
import dev.synod.junit.spring.remote.Json;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Connects the HTTP clients of an instance to the stubs of the current run. */
@Internal
public final class HttpHook implements InstanceHook {

  private final ActiveRun run = new ActiveRun();
  private final List<ClientSearch.Library> libraries = new ArrayList<>();
  private final IdentityHashMap<ApplicationContext, ClientSearch> searches =
      new IdentityHashMap<>();

  /** Creates the hook. */
  public HttpHook() {
    Exchange exchange =
        (request, timeout) -> Services.of(run.require(request.target())).send(request, timeout);
    if (isPresent("org.springframework.web.client.RestTemplate")) {
      libraries.add(new SpringClients(exchange));
    }
    if (isPresent("org.springframework.web.reactive.function.client.WebClient")) {
      libraries.add(new WebClients(exchange));
    }
    if (isPresent("feign.Client")) {
      libraries.add(new FeignClients(exchange));
    }
  }

  @Override
  public void install(ConfigurableApplicationContext context) {
    ConnectionGuard.install();
    ClientSearch search = new ClientSearch(libraries);
    searches.put(context, search);
    context.getBeanFactory().addBeanPostProcessor(search);
    context
        .getBeanFactory()
        .registerSingleton(SimulatedHttp.class.getName(), new SimulatedHttp(new Json(context)));
  }

  @Override
  public void attach(Node node, ApplicationContext context) {
    RunThreads threads = ActiveRun.ofTest("attach");
    run.attach(threads);
    Objects.requireNonNull(searches.get(context)).attach(threads);
    PassingClients.enable(threads, libraries);
    ConnectionGuard.enable(threads);
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, HttpHook.class.getClassLoader());
  }
}
