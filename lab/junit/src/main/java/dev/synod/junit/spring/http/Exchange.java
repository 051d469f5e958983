package dev.synod.junit.spring.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** Sends a request, in terms that all client libraries share. */
interface Exchange {

  /**
   * Returns the response of the other service.
   *
   * @param timeout creates what the client's own transport throws when no response arrives
   */
  Response send(Request request, Supplier<Exception> timeout) throws IOException;

  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  record Request(String method, URI uri, Map<String, List<String>> headers, byte[] body) {

    String path() {
      String path = Objects.requireNonNullElse(uri.getRawPath(), "");
      return path.isEmpty() ? "/" : path;
    }

    /** Leaves out the port, which often differs between runs of a test, and any password. */
    String target() {
      return method + " " + Objects.requireNonNullElse(uri.getHost(), "") + path();
    }

    @Override
    public String toString() {
      String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
      return (target() + query + " " + new String(body, UTF_8)).strip();
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
  record Response(int status, Map<String, String> headers, byte[] body) {

    @Override
    public String toString() {
      return (status + " " + new String(body, UTF_8)).strip();
    }
  }
}
