package dev.synod.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.Synod;
import dev.synod.cli.terminal.ExitStatus;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.idempotency.IdempotencyKey;
import dev.synod.patterns.idempotency.IdempotencyKeyGenerator;
import dev.synod.patterns.idempotency.IdempotencyScope;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Capabilities.Durability;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.stores.h2.H2Store;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class RequestCommandTest {

  private static final IdempotencyScope SCOPE = new IdempotencyScope("acme", "pay");
  private static final IdempotencyKey KEY = new IdempotencyKey("4711");

  @TempDir private Path folder;

  /** Leaves a payment whose outcome is unknown. */
  @BeforeEach
  void pay() throws InterruptedException {
    try (H2Store store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH)) {
      Idempotency.over(store)
          .run(
              SCOPE,
              KEY,
              "12 EUR",
              () -> {
                throw new IOException("no\u001b[31m answer");
              });
    }
  }

  private Synod.Outcome request(String... arguments) {
    String[] all = new String[arguments.length + 3];
    all[0] = "request";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    all[arguments.length + 1] = "--store";
    all[arguments.length + 2] = "jdbc:h2:file:" + folder.resolve("store") + ";USER=synod";
    return Synod.run(all);
  }

  @Test
  @Large
  void anOpenRequestIsListedAndFreed() {
    String key = IdempotencyKeyGenerator.storeKey(SCOPE, KEY);
    Synod.Outcome listed = request("list");
    assertThat(listed.out()).as(listed.err()).contains(key, "no\\u001b[31m answer");
    assertThat(listed.out())
        .contains("(tenant \"acme\", operation \"pay\", key \"4711\", started 2");

    assertThat(
            JsonMapper.shared()
                .readTree(request("list", "--format=json").out())
                .at("/requests/0/key")
                .asString())
        .isEqualTo(key);
    assertThat(request("free", key, "--format=json").err()).contains("applies only to list");

    Synod.Outcome freed = request("free", key);

    assertThat(freed.status()).as(freed.err()).isEqualTo(ExitStatus.DONE);
    assertThat(freed.out()).isEqualTo("Released " + key + "\n");
    assertThat(request("list").out()).isEqualTo("No requests have an unknown outcome.\n");
    assertThat(request("free", key).err()).contains("not found. Run 'request list'");
  }

  @Test
  @Large
  void anUnreadableRequestIsNotFreed() throws InterruptedException {
    String key = IdempotencyKeyGenerator.storeKey(SCOPE, new IdempotencyKey("of version 7"));
    Duration day = Duration.ofDays(1);
    try (H2Store store = H2Store.open(folder.resolve("store"), Durability.PROCESS_CRASH)) {
      store.apply(Operation.claim(key, new Nonce(1, 1), Bytes.utf8("\7"), day, day));
    }
    assertThat(request("list").out()).contains(key + "  unreadable");

    assertThat(request("free", key).err())
        .startsWith(
            "synod: request: \"%s\" is unreadable, or was written by a newer".formatted(key))
        .contains("Use the ./synod version that matches your application");
    assertThat(request("list").out()).contains(key);
  }

  @Test
  void missingAndNeedlessArgumentsAreNamed() {
    assertThat(request("free").err()).isEqualTo("synod: request free: missing REQUEST\n");
    assertThat(request("list", "17").err())
        .isEqualTo("synod: request list: unexpected argument 17\n");
  }
}
