package dev.synod.deployment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;

/**
 * Addresses of this machine in place of the names of a design's machines, so that servers can use
 * the very files of the design, with the ports in them.
 */
public record Loopback(Map<String, String> addresses) {

  private static final AtomicInteger COUNT = new AtomicInteger();

  /**
   * An address of its own for each name; different ones in each process. Skips the test where the
   * system has one loopback address only.
   *
   * @param ports that have to be free there
   */
  public static Loopback of(List<String> names, int... ports) {
    Map<String, String> addresses = new LinkedHashMap<>();
    for (String name : names) {
      long process = ProcessHandle.current().pid();
      String address =
          "127.%d.%d.%d"
              .formatted(
                  100 + process / 65_536 % 100,
                  process / 256 % 256,
                  // Neighbouring processes may come to the same; then the ports are not free.
                  (process + COUNT.incrementAndGet() * 16L) % 254 + 1);
      requireFree(address, ports);
      addresses.put(name, address);
    }
    return new Loopback(addresses);
  }

  private static void requireFree(String address, int... ports) {
    for (int port : ports) {
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getByName(address))) {
        free.getLocalPort();
      } catch (IOException taken) {
        Assumptions.abort("needs port %d of %s: %s".formatted(port, address, taken.getMessage()));
      }
    }
  }

  /** A file with addresses in place of names. */
  public String in(String text) {
    List<String> names = new ArrayList<>(addresses.keySet());
    names.sort(Comparator.comparingInt(String::length).reversed());
    String local = text;
    for (String name : names) {
      local = local.replace(name, addresses.get(name));
    }
    return local;
  }
}
