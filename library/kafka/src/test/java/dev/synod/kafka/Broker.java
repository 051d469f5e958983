package dev.synod.kafka;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A Kafka broker in its own process, which the tests of this module or the benchmarks share. */
public final class Broker {
  private static final String SETTINGS =
      """
      controller.listener.names=CONTROLLER
      controller.quorum.voters=1@127.0.0.1:%2$d
      log.dirs=%3$s
      auto.create.topics.enable=false
      offsets.topic.replication.factor=1
      offsets.topic.num.partitions=1
      log.cleaner.enable=false
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      allow.everyone.if.no.acl.found=true
      broker.heartbeat.interval.ms=300
      broker.session.timeout.ms=3000
      controller.quorum.fetch.timeout.ms=500
      """;

  private static final String FIRST =
      """
      process.roles=broker,controller
      node.id=1
      listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
      """;

  private static final String SECOND =
      """
      process.roles=broker
      node.id=2
      listeners=PLAINTEXT://127.0.0.1:%1$d
      """;

  /** A broker that cannot register in time exits, which a loaded machine must not cause. */
  private static final String PATIENT =
      """
      initial.broker.registration.timeout.ms=3600000
      broker.session.timeout.ms=3600000
      replica.lag.time.max.ms=3600000
      broker.heartbeat.interval.ms=1000
      controller.quorum.fetch.timeout.ms=2000
      """;

  private static final AtomicLong NEXT_PORT = new AtomicLong(16 * ProcessHandle.current().pid());

  private static Broker shared;

  private final Path folder;
  private final int port;
  private final int controllerPort;
  private volatile Jvm jvm;

  private Broker(String settings, OptionalInt existingController) throws IOException {
    folder = Files.createTempDirectory("synod-kafka");
    port = freePort();
    controllerPort = existingController.isPresent() ? existingController.getAsInt() : freePort();
    Files.writeString(
        folder.resolve("server.properties"),
        settings.formatted(port, controllerPort, folder.resolve("data")));
    start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::delete));
  }

  /**
   * Returns a port below the ephemeral range. A broker leaves its port unbound for many seconds
   * while it starts or restarts, and exits if the system has given it to another socket.
   */
  private static int freePort() throws IOException {
    for (int attempt = 1; ; attempt++) {
      int port = 12_000 + (int) (NEXT_PORT.getAndIncrement() % 8_000);
      try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return socket.getLocalPort();
      } catch (BindException taken) {
        if (attempt == 100) {
          throw taken;
        }
      }
    }
  }

  /** Returns the broker, which starts at the first call and ends with this process. */
  public static Broker shared() {
    try {
      shared = shared == null ? new Broker(FIRST + SETTINGS, OptionalInt.empty()) : shared;
      return shared;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Starts brokers 1 and 2 of a new cluster, which never notices that a broker hangs. */
  static List<Broker> pair() throws Exception {
    String settings = SETTINGS + PATIENT;
    Broker first = new Broker(FIRST + settings, OptionalInt.empty());
    // The second broker needs the controller to start.
    try (Admin admin = first.admin()) {
      admin.describeCluster().nodes().get();
    }
    return List.of(first, new Broker(SECOND + settings, OptionalInt.of(first.controllerPort)));
  }

  /** The broker's process. */
  public static void main(String[] arguments) {
    Thread.ofPlatform().daemon().start(() -> Jvm.haltAtEndOf(System.in));
    String settings = Path.of(arguments[0], "server.properties").toString();
    if (!Files.exists(Path.of(arguments[0], "data"))) {
      kafka.tools.StorageTool.execute(
          new String[] {"format", "-t", "AAAAAAAAAAAAAAAAAAAAAg", "-c", settings}, System.out);
    }
    kafka.Kafka.main(new String[] {settings});
  }

  /** Starts the process, without waiting until it is ready. */
  void start() throws IOException {
    jvm =
        new Jvm(
            Jvm.command(Broker.class, folder.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
  }

  Jvm jvm() {
    return jvm;
  }

  /** Returns the value for {@code bootstrap.servers}. */
  public String servers() {
    return "127.0.0.1:" + port;
  }

  Admin admin() {
    return Admin.create(Map.of("bootstrap.servers", servers(), "default.api.timeout.ms", 180_000));
  }

  Admin controller() {
    return Admin.create(Map.of("bootstrap.controllers", "127.0.0.1:" + controllerPort));
  }

  /** Creates a topic, as soon as the broker is ready. */
  public void create(String topic, int partitions, Map<String, String> settings) throws Exception {
    try (Admin admin = admin()) {
      admin
          .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(settings)))
          .all()
          .get();
    }
  }

  /** Returns all records of a topic. Those of each partition are in order. */
  public List<ConsumerRecord<byte[], byte[]>> read(String topic) {
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", servers(), "fetch.max.wait.ms", 20),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(each -> new TopicPartition(topic, each.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        consumer.poll(Duration.ofMillis(100)).forEach(records::add);
      }
      return records;
    }
  }

  private void delete() {
    jvm.kill();
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
