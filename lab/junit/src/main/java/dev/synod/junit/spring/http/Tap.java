package dev.synod.junit.spring.http;

import dev.synod.agent.hooks.ClientHooks;
import dev.synod.junit.run.RunThreads;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandler;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the calls of real threads to {@link Traffic}. The agent reports each use of a client, so
 * this includes clients that are created for one call, and transports that a test has just
 * replaced, as {@code MockRestServiceServer} does.
 */
final class Tap implements ClientHooks.Observer {

  /** A transport that copies the calls of another one. */
  interface Wrapper {
    Object original();
  }

  /** Set while a tapped transport sends, which it may do with the JDK's client. */
  private static final ThreadLocal<Boolean> SENDING = ThreadLocal.withInitial(() -> false);

  private final List<Consumer<Object>> libraries;

  /**
   * Creates a tap.
   *
   * @param libraries each wraps the transport of a client, if the client is of its library
   */
  Tap(List<Consumer<Object>> libraries) {
    this.libraries = libraries;
  }

  /** Sends a request that the caller copies itself. */
  static <T, X extends Throwable> T sending(RunThreads.Work<T, X> send) throws X {
    boolean before = SENDING.get();
    SENDING.set(true);
    try {
      return send.call();
    } finally {
      SENDING.set(before);
    }
  }

  @Override
  public void used(Object client) {
    libraries.forEach(library -> library.accept(client));
  }

  @Override
  public @Nullable Object send(Object client, Object request, Object handler)
      throws IOException, InterruptedException {
    if (SENDING.get()) {
      return null;
    }
    TappedCall call = JdkTap.call((HttpRequest) request);
    SENDING.set(true);
    try {
      return ((HttpClient) client)
          .send((HttpRequest) request, JdkTap.handler(call, (BodyHandler<?>) handler));
    } catch (IOException failure) {
      call.failed();
      throw failure;
    } finally {
      SENDING.set(false);
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller of the intercepted method gets it.
  public @Nullable Object sendAsync(Object client, Object request, Object handler) {
    if (SENDING.get()) {
      return null;
    }
    TappedCall call = JdkTap.call((HttpRequest) request);
    BodyHandler<?> tapped = JdkTap.handler(call, (BodyHandler<?>) handler);
    return sending(() -> ((HttpClient) client).sendAsync((HttpRequest) request, tapped));
  }
}
