package dev.synod.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP server that counts the requests for one path after it has read them completely. */
final class HttpStub implements AutoCloseable {

  /** Closes the connection without a response, like a server that crashes after its commit. */
  static final String DROP = "drop";

  /** Keeps the connection open without a response. */
  static final String SILENCE = "silence";

  /** What a client does with the stub. */
  interface Call {
    void to(HttpStub stub) throws Exception;
  }

  private final AtomicInteger requests = new AtomicInteger();
  private final CountDownLatch arrived = new CountDownLatch(1);
  private final String response;
  private final LoopbackServer server;

  /** The response is {@link #DROP}, {@link #SILENCE}, or a status with optional headers. */
  HttpStub(String response) throws IOException {
    this.response = response;
    this.server = new LoopbackServer(this::serve);
  }

  /** How often a call's request arrives. Only a call that gets a 200 has to succeed. */
  static String count(String response, Call call) throws IOException {
    try (HttpStub stub = new HttpStub(response)) {
      Throwable failure = catchThrowable(() -> call.to(stub));
      if (failure instanceof Error
          || (failure != null && (stub.requests.get() == 0 || response.startsWith("200")))) {
        throw new AssertionError("the call failed for another reason than the response", failure);
      }
      return Words.sent(stub.requests.get());
    }
  }

  private void serve(DataInputStream in, OutputStream out) throws IOException {
    while (true) {
      boolean counted = !LoopbackServer.line(in).contains("/health");
      skipHeadersAndBody(in);
      if (counted) {
        requests.incrementAndGet();
        arrived.countDown();
      }
      String status = counted ? response : "200 OK";
      if (status.equals(DROP)) {
        return;
      }
      if (!status.equals(SILENCE)) {
        String text = "HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n";
        out.write(text.getBytes(StandardCharsets.US_ASCII));
      }
    }
  }

  private static void skipHeadersAndBody(DataInputStream in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    for (String line = LoopbackServer.line(in); !line.isEmpty(); line = LoopbackServer.line(in)) {
      String[] parts = line.toLowerCase(Locale.ROOT).split(":\\s*", 2);
      headers.put(parts[0], parts[1]);
    }
    in.skipNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    for (boolean more = headers.containsKey("transfer-encoding"); more; ) {
      int size = Integer.parseInt(LoopbackServer.line(in), 16);
      in.skipNBytes(size + 2L);
      more = size > 0;
    }
  }

  void awaitRequest() throws InterruptedException {
    assertThat(arrived.await(1, TimeUnit.MINUTES)).as("a request arrives").isTrue();
  }

  String url() {
    return "http://127.0.0.1:" + server.port() + "/charges";
  }

  /** An address that always responds, so that a client can put a connection into its pool. */
  String healthUrl() {
    return "http://127.0.0.1:" + server.port() + "/health";
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
