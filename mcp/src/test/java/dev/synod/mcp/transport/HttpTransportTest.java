package dev.synod.mcp.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.mcp.AssistantServer;
import dev.synod.mcp.transport.ProtocolServer.Listening;
import dev.synod.testing.Large;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that no client of the protocol makes, to a server of the test's own. */
@Large
class HttpTransportTest {

  private static final int PATIENCE_MILLIS = 20_000;

  private Listening server;
  private int port;

  @BeforeEach
  void listen() throws IOException {
    server = new AssistantServer("test", (example, shared) -> List.of(), text -> text).listen(0);
    port = URI.create(server.address()).getPort();
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** The first line and the body of what is answered to a request without the rest of its body. */
  private String answer(String method, String host, String... headers) throws IOException {
    String head =
        "%s /mcp HTTP/1.1\r\nHost: %s\r\n%s\r\n\r\n"
            .formatted(method, host, String.join("\r\n", headers));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(PATIENCE_MILLIS);
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      return answer(socket.getInputStream());
    }
  }

  private static String answer(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      assertThat(next).as("a byte after " + head).isNotNegative();
      head.append((char) next);
    }
    int length =
        Integer.parseInt(head.toString().replaceFirst("(?is).*content-length: ([0-9]+).*", "$1"));
    return head.substring(0, head.indexOf("\r"))
        + " "
        + new String(in.readNBytes(length), StandardCharsets.US_ASCII);
  }

  private String here() {
    return "localhost:" + port;
  }

  @Test
  void foreignHostAndOriginAreRefused() throws IOException {
    assertThat(answer("POST", "shop.example:" + port, "Content-Length: 0"))
        .startsWith("HTTP/1.1 403")
        .contains("Host: found \\\"shop.example:" + port + "\\\", expected " + here());
    assertThat(answer("POST", here(), "Origin: http://shop.example", "Content-Length: 0"))
        .startsWith("HTTP/1.1 403")
        .contains(
            "Origin: found \\\"http://shop.example\\\", expected http://"
                + here()
                + " or no Origin header");
    assertThat(answer("POST", here(), "Origin: null", "Content-Length: 0"))
        .startsWith("HTTP/1.1 403");
    assertThat(answer("POST", here(), "Origin: http://" + here(), "Content-Length: 0"))
        .startsWith("HTTP/1.1 400");
  }

  @Test
  void overlongRequestIsRefusedByItsHeaders() throws IOException {
    for (String length : new String[] {"1048577", "99999999999999", "9223372036854775807"}) {
      assertThat(answer("POST", here(), "Content-Length: " + length))
          .startsWith("HTTP/1.1 413")
          .contains("The request exceeds the limit of 1048576 bytes");
    }
  }

  @Test
  void invalidMessagesAndSessionsAreRefused() throws IOException {
    assertThat(answer("GET", here(), "Accept: text/event-stream")).startsWith("HTTP/1.1 405");
    assertThat(answer("DELETE", here(), "Mcp-Session-Id: 17")).startsWith("HTTP/1.1 404");
    assertThat(answer("POST", here(), "Content-Length: 0"))
        .startsWith("HTTP/1.1 400")
        .contains("The request body is not a valid JSON-RPC message");
  }
}
