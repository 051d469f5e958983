package dev.synod.cli.design;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** A Kubernetes API server and scheduler on loopback. Its nodes are objects without a kubelet. */
final class ControlPlane implements AutoCloseable {

  private static final int START_POLLS = 300;
  private static final long NANOS_BETWEEN_POLLS = 1_000_000_000;

  /** The exit status of kubectl, and all that it printed. */
  record Result(int status, String output) {}

  private final Path directory;
  private final List<Process> servers = new ArrayList<>();

  ControlPlane(Path directory) {
    this.directory = directory;
  }

  void start() throws IOException, GeneralSecurityException {
    int port = freePort();
    writeCredentials(port);
    String etcd = "http://127.0.0.1:" + freePort();
    servers.add(
        launch(
            "etcd.log",
            """
            etcd --data-dir etcd --listen-client-urls %1$s --advertise-client-urls %1$s
            --listen-peer-urls %2$s --initial-advertise-peer-urls %2$s
            --initial-cluster default=%2$s
            """
                .formatted(etcd, "http://127.0.0.1:" + freePort())));
    // Debian's etcd is too old for the watch cache.
    servers.add(
        launch(
            "api.log",
            """
            kube-apiserver --etcd-servers %s --bind-address 127.0.0.1 --secure-port %s
            --advertise-address 127.0.0.1 --endpoint-reconciler-type none --cert-dir certs
            --watch-cache=false --service-cluster-ip-range 192.0.2.0/24
            --token-auth-file tokens.csv --service-account-issuer https://localhost
            --service-account-key-file key.pem --service-account-signing-key-file key.pem
            --disable-admission-plugins ServiceAccount,TaintNodesByCondition
            """
                .formatted(etcd, port)));
    for (int poll = 0; kubectl("get --raw /readyz").status() != 0; poll++) {
      if (poll == START_POLLS || !servers.stream().allMatch(Process::isAlive)) {
        throw new IOException(Files.readString(directory.resolve("api.log")));
      }
      LockSupport.parkNanos(NANOS_BETWEEN_POLLS);
    }
    servers.add(
        launch(
            "scheduler.log",
            "kube-scheduler --kubeconfig config --leader-elect=false --secure-port 0"));
  }

  private void writeCredentials(int port) throws IOException, GeneralSecurityException {
    byte[] key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate().getEncoded();
    Files.writeString(
        directory.resolve("key.pem"),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key)));
    UUID token = UUID.randomUUID();
    Files.writeString(directory.resolve("tokens.csv"), token + ",test,1,system:masters\n");
    Files.writeString(
        directory.resolve("config"),
        """
        apiVersion: v1
        kind: Config
        clusters:
          - name: test
            cluster: {server: "https://127.0.0.1:%s", certificate-authority: certs/apiserver.crt}
        users: [{name: test, user: {token: "%s"}}]
        contexts: [{name: test, context: {cluster: test, user: test}}]
        current-context: test
        """
            .formatted(port, token));
  }

  Result create(String options, String manifests) throws IOException {
    Files.writeString(directory.resolve("input.yaml"), manifests);
    return kubectl("create -f input.yaml " + options);
  }

  Result kubectl(String arguments) throws IOException {
    Process process =
        launch("kubectl.log", "kubectl --kubeconfig config --cache-dir cache " + arguments);
    return new Result(
        process.onExit().join().exitValue(), Files.readString(directory.resolve("kubectl.log")));
  }

  /** Without variables, no program can find a proxy or a cluster that the test runs in. */
  private Process launch(String log, String command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command.strip().split("\\s+", -1));
    builder.environment().clear();
    return builder
        .directory(directory.toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(log).toFile())
        .start();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    servers.reversed().forEach(server -> server.destroyForcibly().onExit().join());
  }
}
