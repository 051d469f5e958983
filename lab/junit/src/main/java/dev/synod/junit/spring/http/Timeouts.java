package dev.synod.junit.spring.http;

import dev.synod.junit.spring.remote.Fields;
import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.client.AbstractClientHttpRequestFactoryWrapper;

/** Applications inspect the cause of a failed call, and each transport has its own for timeouts. */
final class Timeouts {

  private Timeouts() {}

  /** Returns what the given request factory, connector or Feign client throws on a timeout. */
  static Supplier<Exception> of(@Nullable Object transport) {
    if (transport instanceof AbstractClientHttpRequestFactoryWrapper) {
      return of(Fields.get(transport, "requestFactory"));
    }
    String name = transport == null ? "" : transport.getClass().getSimpleName();
    if (name.startsWith("JdkClientHttp") || name.equals("Http2Client")) {
      return () -> new HttpTimeoutException("request timed out");
    }
    if (transport != null && name.startsWith("Reactor")) {
      return () -> netty(transport.getClass().getClassLoader());
    }
    return () -> new SocketTimeoutException("Read timed out");
  }

  private static Exception netty(ClassLoader loader) {
    try {
      return (Exception)
          Class.forName("io.netty.handler.timeout.ReadTimeoutException", true, loader)
              .getField("INSTANCE")
              .get(null);
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException("Synod does not support this Netty version", missing);
    }
  }
}
