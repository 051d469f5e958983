package dev.synod.rehearsal.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A connection to a server of Redis, by its protocol. */
final class RedisConnection implements AutoCloseable {

  private static final int CONNECT_MILLIS = 2_000;
  private static final int ANSWER_MILLIS = 5_000;

  private final Socket socket;
  private final InputStream answers;

  /** An answer that says that a command failed. */
  static final class ErrorReplyException extends Exception {

    private static final long serialVersionUID = 1;

    ErrorReplyException(String message) {
      super(message);
    }

    /** Its first word, such as MOVED. */
    String code() {
      return text().split(" ", 2)[0];
    }

    String text() {
      return String.valueOf(getMessage());
    }
  }

  private RedisConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.answers = new BufferedInputStream(socket.getInputStream());
  }

  /**
   * Connects to a server.
   *
   * @param server its name and port
   */
  static RedisConnection open(String server, ServiceIdentity identity)
      throws IOException, ErrorReplyException {
    int colon = server.lastIndexOf(':');
    String host = server.substring(0, colon);
    Socket plain = new Socket();
    try {
      if (!identity.address().isEmpty()) {
        plain.bind(new InetSocketAddress(identity.address(), 0));
      }
      int port = Integer.parseInt(server.substring(colon + 1));
      plain.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
      plain.setSoTimeout(ANSWER_MILLIS);
      SSLSocket socket = (SSLSocket) identity.sockets().createSocket(plain, host, port, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      RedisConnection connection = new RedisConnection(socket);
      connection.ask(List.of("AUTH", identity.user(), identity.password()));
      return connection;
    } catch (IOException | ErrorReplyException failure) {
      plain.close();
      throw failure;
    }
  }

  /** Sends a command, and waits for the answer: a text, a number, or a list of these. */
  Object ask(List<String> words) throws IOException, ErrorReplyException {
    ByteArrayOutputStream command = new ByteArrayOutputStream();
    command.writeBytes(bytes("*" + words.size() + "\r\n"));
    for (String word : words) {
      byte[] text = bytes(word);
      command.writeBytes(bytes("$" + text.length + "\r\n"));
      command.writeBytes(text);
      command.writeBytes(bytes("\r\n"));
    }
    socket.getOutputStream().write(command.toByteArray());
    return answer();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private Object answer() throws IOException, ErrorReplyException {
    String line = line();
    String rest = line.substring(1);
    return switch (line.charAt(0)) {
      case '+' -> rest;
      case ':' -> Long.parseLong(rest);
      case '-' -> throw new ErrorReplyException(rest);
      case '$' -> text(Integer.parseInt(rest));
      case '*' -> {
        List<Object> items = new ArrayList<>();
        for (int left = Integer.parseInt(rest); left > 0; left--) {
          items.add(answer());
        }
        yield items;
      }
      default -> throw new IOException("found " + line + ", expected an answer of Redis");
    };
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = answers.read(); next != '\n'; next = answers.read()) {
      if (next < 0) {
        throw new EOFException("the server has closed the connection");
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8).stripTrailing();
  }

  /** A null string, of length -1, becomes the empty one. */
  private String text(int length) throws IOException {
    if (length < 0) {
      return "";
    }
    byte[] text = answers.readNBytes(length + 2);
    if (text.length < length + 2) {
      throw new EOFException("the server has closed the connection");
    }
    return new String(text, 0, length, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException lost) {
      // The socket is closed despite the error.
    }
  }
}
