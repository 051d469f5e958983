package dev.synod.bench.hotrow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** Forwards TCP connections to a port on loopback, with a delay in each direction. */
final class DelayRelay implements AutoCloseable {

  /** Bytes under way; none at the end of the stream. */
  private record Packet(ByteBuffer bytes, long dueNanos) {}

  private final ServerSocket listener = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
  private final int target;
  private final long oneWayNanos;

  DelayRelay(int target, Duration roundTrip) throws IOException {
    this.target = target;
    this.oneWayNanos = roundTrip.toNanos() / 2;
    Thread.ofPlatform().daemon().start(this::accept);
  }

  /** The port to connect to: that of the target itself if there is no delay. */
  int port() {
    return oneWayNanos == 0 ? target : listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        forward(client, server);
        forward(server, client);
      }
    } catch (IOException closed) {
      // The relay or its target has been stopped.
    }
  }

  /** Reading and writing have a thread each, so that a packet does not delay the next one. */
  private void forward(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Packet> packets = new LinkedBlockingQueue<>();
    Thread.ofPlatform().daemon().start(() -> receive(from, packets));
    Thread.ofPlatform().daemon().start(() -> deliver(packets, to));
  }

  private void receive(Socket from, BlockingQueue<Packet> packets) {
    byte[] buffer = new byte[1 << 16];
    try {
      for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
        packets.add(
            new Packet(
                ByteBuffer.wrap(Arrays.copyOf(buffer, length)), System.nanoTime() + oneWayNanos));
      }
    } catch (IOException closed) {
      // The other direction has ended the connection.
    }
    packets.add(new Packet(ByteBuffer.allocate(0), 0));
  }

  private static void deliver(BlockingQueue<Packet> packets, Socket to) {
    try (to) {
      for (Packet packet = packets.take(); packet.bytes().hasRemaining(); packet = packets.take()) {
        for (long left; (left = packet.dueNanos() - System.nanoTime()) > 0; ) {
          LockSupport.parkNanos(left);
        }
        to.getOutputStream().write(packet.bytes().array());
      }
    } catch (IOException closed) {
      // The receiver has ended the connection.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
