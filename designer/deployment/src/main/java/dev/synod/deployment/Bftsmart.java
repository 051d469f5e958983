package dev.synod.deployment;

import dev.synod.deployment.Cluster.Machine;
import dev.synod.deployment.Cluster.StoredClass;
import dev.synod.design.document.Resources;
import dev.synod.design.requirements.DataClass.Operation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** BFT-SMaRt: a library that runs the user's service on machines of which some may be Byzantine. */
record Bftsmart(Cluster cluster) implements EngineFiles {

  private static final int CLIENTS = 11_000;
  private static final int REPLICAS = 11_001;

  /** The number of a client, which no replica has. */
  private static final int CLIENT = 1_001;

  private static final String UNIT =
      """
      [Unit]
      Description=Replica of a service on BFT-SMaRt
      Wants=network-online.target
      After=network-online.target

      [Service]
      User=bftsmart
      WorkingDirectory=/var/lib/bftsmart
      EnvironmentFile=/var/lib/bftsmart/replica
      ExecStart=/usr/bin/java -Djava.security.properties=config/java.security \\
        -Dlogback.configurationFile=config/logback.xml -cp service:lib/* Service $ID
      SuccessExitStatus=143
      Restart=always

      [Install]
      WantedBy=multi-user.target
      """;

  private static final String LOG =
      """
      <configuration>
        <appender name="journal" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%-5level %msg%n</pattern></encoder>
        </appender>
        <root level="INFO"><appender-ref ref="journal"/></root>
      </configuration>
      """;

  @Override
  public List<BuildFile> files() {
    return List.of(
        cluster.file("hosts.config", hosts()),
        cluster.file("system.config", settings()),
        cluster.file("keys.sh", keys()),
        cluster.file(
            "java.security",
            "security.provider.10=org.bouncycastle.jce.provider.BouncyCastleProvider\n"),
        cluster.file("logback.xml", LOG),
        cluster.file("bftsmart.service", UNIT),
        cluster.file("Service.java", Resources.text(Bftsmart.class, "Service.java")));
  }

  private String hosts() {
    List<Machine> machines = cluster.copies();
    return IntStream.range(0, machines.size())
        .mapToObj(id -> "%d %s %d %d\n".formatted(id, machines.get(id).name(), CLIENTS, REPLICAS))
        .collect(
            Collectors.joining("", "# replica, address, ports for clients and replicas\n", ""));
  }

  private String settings() {
    int copies = cluster.copies().size();
    return """
    # The settings of every replica and client, in place of the file that the library brings along.
    system.servers.num = %d
    system.servers.f = %d
    system.initial.view = %s
    system.bft = true

    # Each replica and each client has a key of its own, and requests are signed.
    system.communication.defaultkeys = false
    system.communication.useSignatures = 1
    system.ssltls.key_store_file = replicas.pkcs12
    system.ssltls.protocol_version = TLSv1.2
    system.ssltls.enabled_ciphers = TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,

    # Requests are on the disk of a replica before it answers.
    system.totalordermulticast.log = true
    system.totalordermulticast.log_to_disk = true
    system.totalordermulticast.sync_log = true
    system.totalordermulticast.checkpoint_to_disk = true
    system.totalordermulticast.sync_ckp = true
    system.totalordermulticast.checkpoint_period = 1024

    # A replica that was away gets the state from the others.
    system.totalordermulticast.state_transfer = true

    # Milliseconds that a request waits before the replicas replace the leader.
    system.totalordermulticast.timeout = 2000

    system.totalordermulticast.maxbatchsize = 1024
    system.totalordermulticast.nonces = 10
    system.communication.useSenderThread = true
    system.communication.inQueueSize = 500000
    system.communication.outQueueSize = 500000
    system.communication.maxRequestSize = 100000
    system.communication.useControlFlow = 60
    system.numrepliers = 16
    system.optimizations.readonly_requests = false
    """
        .formatted(
            copies,
            (copies - 1) / 3,
            IntStream.range(0, copies)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(",")));
  }

  /** Turns the certificates of {@code copy.sh} into the files that the library reads. */
  private String keys() {
    return """
    #!/bin/sh
    # Writes the keys of this machine's replica, and the public ones of the others, into a folder.
    #
    #   sh keys.sh FOLDER
    set -e
    store=$1/keysSSL_TLS/replicas.pkcs12
    mkdir -p "$1/keysSSL_TLS" "$1/keysECDSA"
    # The password is in the code of the library. The file itself has to be secret.
    openssl pkcs12 -export -name replica -inkey server.key -in server.crt -out "$store" \\
      -passout pass:MySeCreT_2hMOygBwY
    id=0
    for machine in %s; do
      openssl x509 -in "certificates/$machine.crt" -noout -pubkey |
        grep -v -e ----- > "$1/keysECDSA/publickey$id"
      if [ "$machine" = "$(hostname)" ]; then
        grep -v -e ----- server.key > "$1/keysECDSA/privatekey$id"
        echo "ID=$id" > replica
      else
        keytool -importcert -noprompt -alias "$machine" -file "certificates/$machine.crt" \\
          -keystore "$store" -storepass MySeCreT_2hMOygBwY
      fi
      id=$((id + 1))
    done
    openssl x509 -in certificates/service.crt -noout -pubkey |
      grep -v -e ----- > "$1/keysECDSA/publickey%d"
    """
        .formatted(names(), CLIENT);
  }

  @Override
  public List<String> connections() {
    return List.of(
        """
        all replicas, by `bftsmart.tom.ServiceProxy` with the number %d, which compares their \
        answers. Its folder `config` has `hosts.config`, `system.config`, the `keysECDSA` of \
        a replica without the private key, and as `keysECDSA/privatekey%1$d` the text between the \
        first and the last line of `secrets/service.key`.\
        """
            .formatted(CLIENT));
  }

  @Override
  public Call call(StoredClass stored, Operation operation) {
    return new Call(
        "java",
        "byte[] answer = proxy.invokeOrdered(request); // %s".formatted(operation.id()),
        "by all replicas, in one order",
        "What your service answers: it looks whether the change is allowed, and says so.");
  }

  @Override
  public String keeps(Table table, TableConstraint constraint) {
    return "Your service refuses what would break it: all replicas run the same requests in the"
        + " same order.";
  }

  @Override
  public List<Step> setUp() {
    return List.of(
        Step.note(
            """
            Build the library, which is published as source code only, and put it into the folder \
            `%1$s/lib`. That needs a JDK of version 17:

            ```sh
            git clone --branch v2.0 https://github.com/bft-smart/library bftsmart-library
            (cd bftsmart-library && ./gradlew installDist)
            cp -r bftsmart-library/build/install/library/lib %1$s/
            ```
            """
                .formatted(cluster.name())),
        Step.note(
            """
            Write the service in place of `%s/Service.java`, which only keeps some numbers. Let \
            different people run the machines: who holds more than a third of them can lie for all.\
            """
                .formatted(cluster.name())),
        Step.at(
            Step.HERE,
            "Compile it, and copy all to the machines, with the certificates of all replicas:",
            """
            ls %1$s/lib/BFT-SMaRt.jar
            javac --release 17 -d %1$s/service -cp '%1$s/lib/*' %1$s/Service.java
            mkdir -p %1$s/certificates
            cp secrets/%1$s-*.crt secrets/service.crt %1$s/certificates/
            sh copy.sh %2$s
            """
                .formatted(cluster.name(), names())),
        Step.on(cluster, cluster.machines(), "install the replica, and start it:", INSTALL));
  }

  private static final String INSTALL =
      """
      apt-get install -y openjdk-21-jre-headless
      sed -i '/^127\\.0\\.1\\.1/d' /etc/hosts
      useradd --system bftsmart
      sh keys.sh config
      cp hosts.config system.config java.security logback.xml config/
      mkdir -p /var/lib/bftsmart
      cp -r config lib service replica /var/lib/bftsmart/
      chown -R bftsmart: /var/lib/bftsmart
      install -m 644 bftsmart.service /etc/systemd/system/
      systemctl enable --now bftsmart
      """;

  private String names() {
    return Cluster.words(cluster.machines());
  }

  /** Replicas keep a connection to each other. */
  @Override
  public List<Step> healthy() {
    return List.of(
        Step.on(
            cluster,
            cluster.machines(),
            "the replica is connected to all others:",
            """
            [ "$(ss -Htn state established '( sport = :%1$d or dport = :%1$d )' | wc -l)" = %2$d ]
            """
                .formatted(REPLICAS, cluster.machines().size() - 1)));
  }

  @Override
  public List<Step> replace() {
    return List.of(
        Step.copyFiles(),
        Step.at(Step.LOST, "On the new machine: install the replica:", INSTALL),
        Step.note(
            """
            Version 2.0 does not bring a replica with an empty disk up to date: it ends with an \
            error in `DiskStateLog`, and the loss of a second machine then stops the service. \
            Correct that in the library before production use.\
            """));
  }

  /** The requests and the last snapshot of each replica. */
  @Override
  public List<Step> backUp() {
    return List.of(new BackupFolder(cluster).make("tar -C /var/lib/bftsmart -cz files"));
  }

  @Override
  public Ports ports() {
    return new Ports(List.of(CLIENTS), List.of(REPLICAS));
  }

  @Override
  public List<String> checks() {
    return List.of(
        "Stop one machine hard: operations go on.",
        "Let one machine answer wrongly on purpose: clients get the right answer.");
  }
}
