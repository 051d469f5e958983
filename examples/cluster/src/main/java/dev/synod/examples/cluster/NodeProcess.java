package dev.synod.examples.cluster;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.synod.core.guarantee.Consistency;
import dev.synod.core.history.Operation;
import dev.synod.core.protocol.Effect;
import dev.synod.core.protocol.Event;
import dev.synod.core.protocol.Message;
import dev.synod.core.protocol.Milestone;
import dev.synod.core.protocol.NodeId;
import dev.synod.core.protocol.Request;
import dev.synod.core.protocol.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One node as a process. It serves peers and clients on a free loopback port, reads {@link Routes}
 * from its standard input, and writes {@link Report}s to its standard output.
 */
final class NodeProcess {

  /** What arrives on the node's port. */
  sealed interface Incoming {}

  record FromPeer(int peer, @JsonSetter(nulls = Nulls.FAIL) Message message) implements Incoming {}

  record FromClient(@JsonSetter(nulls = Nulls.FAIL) Request request) implements Incoming {}

  /** The port for the number of each reachable node. Messages to other nodes are lost. */
  record Routes(Map<Integer, Integer> ports, boolean servesStaleReads) {}

  sealed interface Report {}

  record Listening(int port) implements Report {}

  record Elected() implements Report {}

  static final int INTERNAL_ERROR = 70;

  private final Consensus consensus;
  private final Codec codec;
  private final PeerEncoder encoder;
  private final NodeDriver driver;
  private final Map<NodeId, PeerQueue> peers = new HashMap<>();
  private volatile Routes routes = new Routes(Map.of(), false);

  private NodeProcess(Consensus consensus, NodeId self, Path journal) {
    this.consensus = consensus;
    codec = consensus.codec();
    encoder =
        new PeerEncoder(
            message -> codec.frame(new FromPeer(self.number(), message)),
            System::nanoTime,
            warning -> System.err.println(self + " " + warning));
    driver =
        new NodeDriver(
            consensus.createNode(self), new Journal(journal, codec), this::send, this::announce);
  }

  /** Takes the protocol, the number of the node, and the path of its journal. */
  public static void main(String[] arguments) throws IOException {
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> halt(failure));
    var self = new NodeId(Integer.parseInt(arguments[1]));
    new NodeProcess(Consensus.valueOf(arguments[0]), self, Path.of(arguments[2])).run();
  }

  static void halt(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(INTERNAL_ERROR);
  }

  private void run() throws IOException {
    Thread.ofPlatform().daemon().start(this::followRoutes);
    driver.start();
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      report(new Listening(server.getLocalPort()));
      while (true) {
        Socket socket = server.accept();
        Thread.ofPlatform().daemon().start(() -> serve(socket));
      }
    }
  }

  /** Ends the process when its input ends, so that no node outlives even a killed parent. */
  private void followRoutes() {
    try {
      while (true) {
        routes = codec.readFrame(Routes.class, System.in);
        driver.postponeTimers(routes.servesStaleReads());
      }
    } catch (IOException parentHasEnded) {
      Runtime.getRuntime().halt(0);
    }
  }

  /** Runs on the connection's own thread, so a client that does not read blocks only itself. */
  private void serve(Socket socket) {
    try (socket) {
      Connection connection = Connection.of(socket);
      while (true) {
        switch (codec.readFrame(Incoming.class, connection.in())) {
          case FromPeer(int peer, Message message) -> {
            if (routes.ports().containsKey(peer)) {
              driver.deliver(new Event.Received(new NodeId(peer), message));
            }
          }
          case FromClient(Request request) -> {
            Optional<Response> response = driver.request(withDefect(request), Connection.TIMEOUT);
            if (response.isEmpty()) {
              return;
            }
            connection.send(codec.frame(response.get()));
          }
        }
      }
    } catch (IOException | InterruptedException closedOrMalformed) {
      // Only this connection ends. A peer connects again, and a client reports an unknown outcome.
    }
  }

  /** With {@code --stale-reads}, makes the node read its own copy without asking a quorum. */
  private Request withDefect(Request request) {
    return routes.servesStaleReads()
            && request instanceof Request.Operate read
            && read.operation() instanceof Operation.Read
        ? new Request.Operate(
            read.session(),
            read.sequence(),
            read.acknowledged(),
            read.seen(),
            read.operation(),
            Consistency.EVENTUAL)
        : request;
  }

  /** Drops the message if the peer is unreachable or does not keep up. */
  private void send(Effect.Send send) {
    if (portOf(send.to()).isEmpty()) {
      return;
    }
    PeerQueue queue = peers.computeIfAbsent(send.to(), peer -> PeerQueue.start(() -> portOf(peer)));
    encoder.encode(send).ifPresent(queue::offer);
  }

  private Optional<Integer> portOf(NodeId peer) {
    return Optional.ofNullable(routes.ports().get(peer.number()));
  }

  private void announce(Milestone milestone) {
    if (consensus.isElection(milestone)) {
      report(new Elected());
    }
  }

  private void report(Report report) {
    System.out.writeBytes(codec.frame(report));
    System.out.flush();
  }
}
