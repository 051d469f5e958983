package dev.synod.clients;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Accepts connections on loopback, and holds a conversation on each. */
final class LoopbackServer implements AutoCloseable {

  /** One connection, which is closed when the method returns. */
  interface Conversation {
    void hold(DataInputStream in, OutputStream out) throws IOException;
  }

  private final ServerSocket listener;
  private final List<Socket> connections = new CopyOnWriteArrayList<>();

  LoopbackServer(Conversation conversation) throws IOException {
    listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    Thread.ofPlatform().daemon().start(() -> accept(conversation));
  }

  private void accept(Conversation conversation) {
    try {
      while (true) {
        Socket socket = listener.accept();
        connections.add(socket);
        Thread.ofPlatform().daemon().start(() -> serve(socket, conversation));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private static void serve(Socket socket, Conversation conversation) {
    try (socket) {
      conversation.hold(new DataInputStream(socket.getInputStream()), socket.getOutputStream());
    } catch (IOException closed) {
      // The client has closed the connection, or the test has ended.
    }
  }

  /** Reads a line of a text protocol. */
  static String line(DataInputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  int port() {
    return listener.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}
