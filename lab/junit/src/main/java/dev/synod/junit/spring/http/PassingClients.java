package dev.synod.junit.spring.http;

import dev.synod.agent.hooks.ClientHooks;
import dev.synod.junit.run.RunThreads;
import dev.synod.junit.spring.remote.ClientSearch;
import dev.synod.junit.spring.remote.Fields;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the clients that no bean holds, such as one that is created for each call. Only the agent
 * can report them. They may outlive the application, so they are restored at the end of the run.
 */
final class PassingClients implements ClientSearch.Replacer {

  private final RunThreads threads;
  private List<ClientSearch.Library> libraries = List.of();

  private PassingClients(RunThreads threads) {
    this.threads = threads;
  }

  static void enable(RunThreads threads, List<ClientSearch.Library> libraries) {
    of(threads).libraries = libraries;
    ClientHooks.observe(PassingClients::adapt);
  }

  private static void adapt(Object client) {
    RunThreads threads = RunThreads.current();
    if (threads != null) {
      PassingClients clients = of(threads);
      threads.outside(() -> {
        clients.libraries.forEach(library -> library.adapt(client, clients));
        return true;
      });
    }
  }

  @Override
  public void replace(Object client, String field, UnaryOperator<@Nullable Object> replacement) {
    Object original = Fields.get(client, field);
    Fields.set(client, field, replacement.apply(original));
    threads.resources().onEnd(() -> Fields.set(client, field, original));
  }

  private static PassingClients of(RunThreads threads) {
    return threads
        .resources()
        .attached(PassingClients.class, PassingClients.class, () -> new PassingClients(threads));
  }
}
