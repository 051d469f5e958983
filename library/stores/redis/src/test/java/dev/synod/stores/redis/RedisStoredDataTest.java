package dev.synod.stores.redis;

import dev.synod.fixtures.RedisServer;
import dev.synod.fixtures.UsesSharedServer;
import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.conformance.StoredDataContract;
import dev.synod.patterns.conformance.StoredTransactionsContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.Integration;
import io.lettuce.core.RestoreArgs;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys of the first format, one a line with what the server's DUMP says of it. */
@Integration
@UsesSharedServer
@Essential
class RedisStoredDataTest {

  private static final Settings SETTINGS = Settings.in("stored");
  private static final String PREFIX = "{stored}:";

  /** As {@link StoredData#moveToTheFuture}. */
  private static final String MOVE =
      """
      local states = redis.call('HGETALL', KEYS[1])
      for at = 1, #states, 2 do
        local head, lease, rest = string.match(states[at + 1], '^(%S+ %S+ [ev]) %d+ (%d+) (%d+)$')
        if lease and tonumber(lease) > 1000000 then
          local since = string.format('%.0f', ARGV[1] - lease)
          redis.call('HSET', KEYS[1], states[at], table.concat({ head, since, lease, rest }, ' '))
          redis.call('ZADD', KEYS[2], ARGV[1], states[at])
        end
      end
      return redis.call('SET', KEYS[3], ARGV[1])
      """;

  @Nested
  class Format1 implements StoredDataContract {
    private RedisStore store;

    String recording() {
      return "format-1.txt";
    }

    @BeforeEach
    void open() throws IOException {
      try (InputStream file = RedisStoredDataTest.class.getResourceAsStream(recording())) {
        byte[] text = Objects.requireNonNull(file).readAllBytes();
        RedisServer.shared().operate(c -> restore(c, new String(text, StandardCharsets.UTF_8)));
      }
      store = RedisStore.open(RedisServer.shared().uri(), SETTINGS);
    }

    private static long restore(RedisCommands<String, String> commands, String dump) {
      return dump.lines()
          .map(line -> line.split(" ", 2))
          .map(part ->
              commands.restore(
                  part[0], HexFormat.of().parseHex(part[1]), RestoreArgs.Builder.ttl(0).replace()))
          .count();
    }

    @AfterEach
    void close() {
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    /** The server's time passes by itself. */
    @Override
    public void tick() {}
  }

  @Nested
  class Release43871858 extends Format1 implements StoredTransactionsContract {
    @Override
    public boolean describesRequests() {
      return true;
    }

    @Override
    String recording() {
      return "format-1-43871858.txt";
    }
  }

  @Nested
  class Release0a254c921 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-0a254c921.txt";
    }
  }

  @Nested
  class Releaseedf431041 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-edf431041.txt";
    }
  }

  @Nested
  class Release97bf3545d extends Release43871858 {
    @Override
    String recording() {
      return "format-1-97bf3545d.txt";
    }
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    try (RedisServer engine = RedisServer.start();
        RedisStore store = RedisStore.open(engine.uri(), SETTINGS)) {
      StoredData.write(store);
      Files.write(Path.of("target", "format.txt"), engine.operate(RedisStoredDataTest::dump));
    }
  }

  private static List<String> dump(RedisCommands<String, String> commands) {
    String[] moved = {PREFIX + "state", PREFIX + "due", PREFIX + "floor"};
    commands.eval(MOVE, ScriptOutputType.STATUS, moved, Long.toString(StoredData.FAR));
    List<String> lines = new ArrayList<>();
    for (String key : commands.keys(PREFIX + "*").stream().sorted().toList()) {
      lines.add(key + " " + HexFormat.of().formatHex(commands.dump(key)));
    }
    return lines;
  }
}
