package dev.synod.agent.hooks;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells a simulation about the HTTP clients that its threads use, wherever they were created. */
public final class ClientHooks {

  private static volatile @Nullable Consumer<Object> observer;

  private ClientHooks() {}

  /** Sets who is told. */
  public static void observe(Consumer<Object> clients) {
    observer = clients;
  }

  /** A client is about to create a request. */
  public static void used(Object client) {
    Consumer<Object> clients = observer;
    if (clients != null && ControlledThread.current() != null) {
      clients.accept(client);
    }
  }
}
