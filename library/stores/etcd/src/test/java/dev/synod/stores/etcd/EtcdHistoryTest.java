package dev.synod.stores.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.fixtures.EtcdCluster;
import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** etcd keeps all that was ever written, until somebody compacts it. */
@RequiresTool({"etcd", "etcdctl"})
class EtcdHistoryTest implements StoreUnderTest {

  private static final int QUOTA = 8 << 20;
  private static final Bytes VALUE = Bytes.of(new byte[64 << 10]);
  private static final int ENOUGH = 2 * QUOTA / VALUE.size();

  /** etcd looks now and then how much there is. */
  private static final int FAR_TOO_MUCH = 10 * ENOUGH;

  private EtcdCluster server;
  private EtcdSession session;

  @BeforeEach
  void open() {
    server = EtcdCluster.start(1, "--quota-backend-bytes=" + QUOTA);
    session = EtcdSession.open(List.of(server.port(0)), Duration.ofSeconds(20));
  }

  @AfterEach
  void close() {
    session.close();
    server.close();
  }

  @Override
  public CoordinationStore store() {
    return session.store();
  }

  /** A round trip, so that waiting for what the network brings is no matter of processor speed. */
  @Override
  public void tick() {
    store().read("tick");
  }

  private Result cycle(int number) {
    Operation claim = Operation.claim("key", StoreUnderTest.nonce(2L * number), VALUE, LONG, LONG);
    Result result = store().apply(claim);
    if (result instanceof Result.Applied applied) {
      applied(Operation.release(applied.entry(), StoreUnderTest.nonce(2L * number + 1)));
    }
    return result;
  }

  @Test
  void aFullDatabaseIsNamedWithItsRemedy() {
    Result result = cycle(fill());

    assertThat(result).isInstanceOf(Result.Unknown.class);
    assertThat(((Result.Unknown) result).reason())
        .contains("database space exceeded")
        .contains("--auto-compaction-retention");
  }

  @Test
  void theStepsOfTheManualFreeAFullDatabase() throws Exception {
    int next = fill();

    type(stepsOfTheManual());

    for (int number = next; number < next + 10; number++) {
      assertThat(cycle(number)).isInstanceOf(Result.Applied.class);
    }
  }

  /** Claims and releases until etcd refuses; returns how often that worked. */
  private int fill() {
    for (int number = 0; number < FAR_TOO_MUCH; number++) {
      if (!(cycle(number) instanceof Result.Applied)) {
        return number;
      }
    }
    throw new AssertionError("never full");
  }

  @Test
  void theRightsOfTheGuideSuffice() throws Exception {
    type(GuideCode.after("## etcd", "docs/libraries/production.md"));
    type("etcdctl user add root:root; etcdctl user grant-role root root; etcdctl auth enable");

    ClientBuilder client =
        Client.builder()
            .endpoints("http://127.0.0.1:" + server.port(0))
            .user(ByteSequence.from("orders_app", UTF_8))
            .password(ByteSequence.from("change-me", UTF_8));
    try (EtcdStore restricted = EtcdStore.open(client, "synod/", Duration.ofSeconds(5))) {
      assertThat(restricted.apply(StoreUnderTest.claim("key", 1)))
          .isInstanceOf(Result.Applied.class);
      assertThat(restricted.cleanUp(1)).isZero();
    }
  }

  private static String stepsOfTheManual() throws IOException {
    Path manual = Path.of("src/main/java/dev/synod/stores/etcd/package-info.java");
    String text = Files.readString(manual);
    int start = text.indexOf("etcdctl compact");
    return text.substring(start, text.indexOf("}</pre>", start)).replace("\n * ", "\n");
  }

  private void type(String commands) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", commands).redirectErrorStream(true);
    shell.environment().put("ETCDCTL_ENDPOINTS", "http://127.0.0.1:" + server.port(0));
    Process process = shell.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  @Test
  void aDatabaseWhoseHistoryIsForgottenDoesNotFill() {
    for (int number = 0; number < ENOUGH; number++) {
      assertThat(cycle(number)).as("cycle %d", number).isInstanceOf(Result.Applied.class);
      if (number % 8 == 0) {
        session.store().compactHistory(8);
      }
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> session.store().compactHistory(-1))
        .withMessageContaining("-1");
  }

  @Test
  void hintsComeAgainAfterWhatTheyMissedWasForgotten() {
    try (FaultyProxy proxy = FaultyProxy.to(server.port(0));
        EtcdSession far = EtcdSession.open(List.of(proxy.port()), Duration.ofSeconds(20))) {
      Queue<String> hints = new ConcurrentLinkedQueue<>();
      far.store().watch("", hints::add);
      applied(StoreUnderTest.claim("first", 1));
      await("a hint", () -> hints.contains("first"));

      proxy.refuse();
      applied(StoreUnderTest.claim("missed", 2));
      applied(StoreUnderTest.claim("last", 3));
      session.store().compactHistory(0);
      proxy.heal();
      applied(StoreUnderTest.claim("next", 4));

      await("a hint of what came later", () -> hints.contains("next"));
      assertThat(hints).doesNotContain("missed");
    }
  }
}
