package dev.synod.junit.spring;

import dev.synod.core.api.Internal;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.springframework.context.ApplicationContext;

/** A scope in which no thread of the JVM reaches another system. Not enforced yet. */
@Internal
public final class Isolation implements AutoCloseable {

  private Isolation() {}

  /** Isolates the JVM until the scope is closed. Scopes can be nested. */
  public static Isolation begin() {
    return new Isolation();
  }

  /** Lets all scopes reach a disposable server. */
  public static void allow(InetSocketAddress server) {}

  /** Returns why an application cannot be isolated, as a sentence. */
  public static Optional<String> obstacle(ApplicationContext context) {
    return Optional.empty();
  }

  /** Returns what this scope has refused since the last call. */
  public List<String> takeBlocked() {
    return List.of();
  }

  @Override
  public void close() {}
}
