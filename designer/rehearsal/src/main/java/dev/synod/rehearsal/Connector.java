package dev.synod.rehearsal;

import dev.synod.core.topology.Place;
import dev.synod.inspection.address.Tls;
import dev.synod.rehearsal.client.CassandraClient;
import dev.synod.rehearsal.client.EngineClient;
import dev.synod.rehearsal.client.EtcdClient;
import dev.synod.rehearsal.client.MongodbClient;
import dev.synod.rehearsal.client.RedisClient;
import dev.synod.rehearsal.client.SqlAddress;
import dev.synod.rehearsal.client.ZooKeeperClient;
import dev.synod.rehearsal.cloud.DynamodbStandIn;
import dev.synod.rehearsal.machine.MachineRoom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Connects clients to an engine as its page tells a service to.
 *
 * @param engine the folder of its files
 * @param connections the page's lines about connections
 * @param secrets the folder in which {@code copy.sh} has put passwords and certificates
 * @param standIn what clients call in place of a provider's service; null if a team runs the engine
 */
record Connector(
    String engine, List<String> connections, Path secrets, @Nullable DynamodbStandIn standIn) {

  /** Whether there are clients for the engine. */
  boolean exists() {
    return standIn != null
        || EtcdClient.isFor(connections)
        || ZooKeeperClient.isFor(connections)
        || RedisClient.fits(connections)
        || CassandraClient.isFor(connections)
        || MongodbClient.isFor(connections)
        || new SqlAddress(connections).exists();
  }

  /**
   * A client.
   *
   * @param address from which it calls
   * @param room where programs can be started that call by themselves
   */
  EngineClient connect(Place place, String address, MachineRoom room) {
    if (standIn != null) {
      return standIn.connect();
    }
    if (EtcdClient.isFor(connections)) {
      return new EtcdClient(connections, internet(address), tls(true));
    }
    if (ZooKeeperClient.isFor(connections)) {
      return new ZooKeeperClient(connections, internet(address), tls(true));
    }
    String password = password("SERVICE_PASSWORD");
    if (RedisClient.fits(connections)) {
      return new RedisClient(connections, password, address, tls(true));
    }
    Path authority = secrets.resolve("ca.crt");
    if (MongodbClient.isFor(connections)) {
      return new MongodbClient(
          connections, password("service"), authority, words -> room.open(place, words));
    }
    return CassandraClient.isFor(connections)
        ? new CassandraClient(connections, place.region(), password, address, tls(false))
        : new SqlAddress(connections).client(password, address, authority);
  }

  /**
   * A context that trusts the authority of the design only.
   *
   * @param identified whether it shows the certificate of the service
   */
  private SSLContext tls(boolean identified) {
    try {
      return Tls.context(
          secrets.resolve("ca.crt"),
          identified ? secrets.resolve("service.crt") : null,
          secrets.resolve("service.key"));
    } catch (IOException | GeneralSecurityException broken) {
      throw new IllegalStateException(broken);
    }
  }

  private static InetAddress internet(String address) {
    try {
      return InetAddress.getByName(address);
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private String password(String name) {
    Path file = secrets.resolve(engine + ".passwords");
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      return lines.stream()
          .filter(line -> line.startsWith(name + "="))
          .map(line -> line.substring(name.length() + 1))
          .findFirst()
          .orElse("");
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
