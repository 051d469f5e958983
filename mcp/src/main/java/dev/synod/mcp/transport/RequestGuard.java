package dev.synod.mcp.transport;

import com.sun.net.httpserver.Headers;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the headers of HTTP requests. A page in a browser may send requests to this machine
 * through a domain name that resolves to it (DNS rebinding); such requests have a foreign {@code
 * Host} or {@code Origin}.
 *
 * @param port the port of the server
 */
record RequestGuard(int port) {

  /** The maximum size of a request in bytes. */
  static final int MAX_BYTES = 1 << 20;

  private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "[::1]");

  /** Why a request is refused. */
  record Refusal(int status, JSONRPCResponse error) {

    Refusal(int status, String why) {
      this(status, JsonRpcErrors.withoutRequest(why));
    }
  }

  /** Why a request is refused; null if its headers are valid. */
  @Nullable Refusal refuse(String method, Headers headers) {
    String host = headers.getFirst("Host");
    if (host == null || !isHere(host)) {
      return new Refusal(403, "Host: found \"%s\", expected localhost:%d".formatted(host, port));
    }
    List<String> origins = headers.getOrDefault("Origin", List.of());
    for (String origin : origins) {
      if (!isOwn(origin)) {
        return new Refusal(
            403,
            "Origin: found \"%s\", expected http://localhost:%d or no Origin header"
                .formatted(origin, port));
      }
    }
    if (!method.equals("POST") && !method.equals("DELETE")) {
      return new Refusal(405, "Method %s is not allowed. Use POST or DELETE".formatted(method));
    }
    return isTooLong(headers.getFirst("Content-Length")) ? tooLong() : null;
  }

  static Refusal tooLong() {
    return new Refusal(413, "The request exceeds the limit of %d bytes".formatted(MAX_BYTES));
  }

  private boolean isHere(String host) {
    return THIS_MACHINE.stream().anyMatch(name -> host.equalsIgnoreCase(name + ":" + port));
  }

  private boolean isOwn(String origin) {
    try {
      URI uri = URI.create(origin);
      return "http".equals(uri.getScheme())
          && uri.getRawAuthority() != null
          && isHere(uri.getRawAuthority());
    } catch (IllegalArgumentException malformed) {
      return false;
    }
  }

  private static boolean isTooLong(@Nullable String length) {
    return length != null && (!length.matches("[0-9]{1,9}") || Long.parseLong(length) > MAX_BYTES);
  }
}
