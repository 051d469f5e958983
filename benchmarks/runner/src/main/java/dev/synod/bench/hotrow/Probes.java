package dev.synod.bench.hotrow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;

/** Measures the inputs of the model without PostgreSQL: fsync times and round trips. */
final class Probes {

  private static final int FSYNCS = 1_000;
  private static final int ROUND_TRIPS = 200;
  private static final int WAL_PAGE_BYTES = 8_192;

  record Fsync(double p50Ms, double p99Ms) {}

  private Probes() {}

  /** Overwrites pages of an allocated file and syncs their data, as PostgreSQL does in its WAL. */
  static Fsync fsync(Path directory) throws IOException {
    double[] millis = new double[FSYNCS];
    try (FileChannel file =
        FileChannel.open(
            directory.resolve("fsync-probe"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      for (int page = 0; page < FSYNCS; page++) {
        file.write(ByteBuffer.allocate(WAL_PAGE_BYTES));
      }
      file.force(true);
      for (int page = 0; page < FSYNCS; page++) {
        long began = System.nanoTime();
        file.write(ByteBuffer.allocate(WAL_PAGE_BYTES), (long) page * WAL_PAGE_BYTES);
        file.force(false);
        millis[page] = (System.nanoTime() - began) / 1e6;
      }
    }
    Arrays.sort(millis);
    return new Fsync(millis[FSYNCS / 2], millis[FSYNCS * 99 / 100]);
  }

  /** The mean round trip of a byte through a relay with this delay, in milliseconds. */
  static double roundTripMs(Duration delay) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket echo = new ServerSocket(0, 1, loopback);
        DelayRelay relay = new DelayRelay(echo.getLocalPort(), delay);
        Socket client = new Socket(loopback, relay.port());
        Socket server = echo.accept()) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      Thread.ofPlatform().daemon().start(() -> echo(server));
      long began = System.nanoTime();
      for (int trip = 0; trip < ROUND_TRIPS; trip++) {
        client.getOutputStream().write(1);
        if (client.getInputStream().read() < 0) {
          throw new IOException("the echo server closed the connection");
        }
      }
      return (System.nanoTime() - began) / 1e6 / ROUND_TRIPS;
    }
  }

  private static void echo(Socket server) {
    try {
      server.getInputStream().transferTo(server.getOutputStream());
    } catch (IOException closed) {
      // The measurement is over.
    }
  }
}
