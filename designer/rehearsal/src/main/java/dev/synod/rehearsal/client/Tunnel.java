package dev.synod.rehearsal.client;

import dev.synod.inspection.address.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Leads connections on this computer to a server that speaks TLS, for clients that can neither
 * choose the address that they call from nor bring a certificate from memory.
 */
final class Tunnel implements AutoCloseable {

  private static final int CONNECTING_MILLIS = 2_000;

  private final String host;
  private final int port;
  private final InetAddress address;
  private final SSLContext context;
  private final ServerSocket entrance;
  private final List<Socket> open = new CopyOnWriteArrayList<>();

  /**
   * Opens it.
   *
   * @param server such as {@code zookeeper-1:2281}
   * @param address of this computer to call the server from
   */
  Tunnel(String server, InetAddress address, SSLContext context) {
    int colon = server.lastIndexOf(':');
    host = server.substring(0, colon);
    port = Integer.parseInt(server.substring(colon + 1));
    this.address = address;
    this.context = context;
    try {
      entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
    Thread.ofVirtual().name("tunnel to " + server).start(this::accept);
  }

  /** Where clients connect to. */
  String entrance() {
    return entrance.getInetAddress().getHostAddress() + ":" + entrance.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = entrance.accept();
        open.add(client);
        Thread.ofVirtual().start(() -> lead(client));
      }
    } catch (IOException closed) {
      // By its user.
    }
  }

  private void lead(Socket client) {
    try (client;
        Socket plain = new Socket()) {
      plain.bind(new InetSocketAddress(address, 0));
      plain.connect(new InetSocketAddress(host, port), CONNECTING_MILLIS);
      try (SSLSocket server = Tls.over(plain, host, context.getSocketFactory())) {
        server.setSoTimeout(CONNECTING_MILLIS);
        server.startHandshake();
        server.setSoTimeout(0);
        open.add(server);
        Thread.ofVirtual().start(() -> copy(client, server));
        copy(server, client);
        open.remove(server);
      }
    } catch (IOException lost) {
      // The client sees its connection close.
    } finally {
      open.remove(client);
    }
  }

  /** Copies until one socket closes, and then closes the other. */
  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException lost) {
      // As above.
    }
  }

  @Override
  public void close() {
    try {
      entrance.close();
      for (Socket socket : open) {
        socket.close();
      }
    } catch (IOException lost) {
      // The socket is closed despite the error.
    }
  }
}
