package dev.synod.inspection.redis;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A connection that speaks version 2 of the <a
 * href="https://redis.io/docs/latest/develop/reference/protocol-spec/">protocol</a>.
 */
final class RedisConnection implements AutoCloseable {

  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int USUAL_PORT = 6_379;

  private final Socket socket;
  private final InputStream input;

  /** The server refuses a command. */
  static final class ErrorReplyException extends IOException {
    private static final long serialVersionUID = 1;

    ErrorReplyException(String reason) {
      super(reason);
    }
  }

  /** Connects, with TLS if the address begins with {@code rediss}. */
  RedisConnection(URI address) throws IOException {
    int port = address.getPort() < 0 ? USUAL_PORT : address.getPort();
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(address.getHost(), port), TIMEOUT_MILLIS);
      plain.setSoTimeout(TIMEOUT_MILLIS);
      socket =
          address.getScheme().equals("rediss") ? secure(plain, address.getHost(), port) : plain;
      input = new BufferedInputStream(socket.getInputStream());
    } catch (IOException failure) {
      plain.close();
      throw failure;
    }
  }

  /** A plain SSLSocket takes a trusted certificate for any name. */
  private static Socket secure(Socket plain, String host, int port) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            ((SSLSocketFactory) SSLSocketFactory.getDefault())
                .createSocket(plain, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  /**
   * Sends a command and returns its answer: a text, a number, a list, or nothing.
   *
   * @throws ErrorReplyException if the server answers with an error
   */
  @Nullable Object ask(String... words) throws IOException {
    StringBuilder command = new StringBuilder("*%d\r\n".formatted(words.length));
    for (String word : words) {
      int length = word.getBytes(StandardCharsets.UTF_8).length;
      command.append('$').append(length).append("\r\n").append(word).append("\r\n");
    }
    OutputStream output = socket.getOutputStream();
    output.write(command.toString().getBytes(StandardCharsets.UTF_8));
    output.flush();
    return answer();
  }

  private @Nullable Object answer() throws IOException {
    int kind = input.read();
    String line = line();
    return switch (kind) {
      case '+' -> line;
      case '-' -> throw new ErrorReplyException(line);
      case ':' -> Long.valueOf(line);
      case '$' -> bulk(Integer.parseInt(line));
      case '*' -> list(Integer.parseInt(line));
      case -1 -> throw new EOFException("the server closed the connection");
      default ->
          throw new IOException(String.format(Locale.ROOT, "found byte %d, expected Redis", kind));
    };
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read(); next != '\r' && next != -1; next = input.read()) {
      line.append((char) next);
    }
    input.read();
    return line.toString();
  }

  private @Nullable String bulk(int length) throws IOException {
    if (length < 0) {
      return null;
    }
    byte[] bytes = input.readNBytes(length);
    input.readNBytes(2);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private List<Object> list(int length) throws IOException {
    List<Object> list = new ArrayList<>();
    for (int index = 0; index < length; index++) {
      Object next = answer();
      list.add(next == null ? "" : next);
    }
    return list;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException lost) {
      // It is closed.
    }
  }
}
