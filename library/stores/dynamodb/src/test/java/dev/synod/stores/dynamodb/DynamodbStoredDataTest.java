package dev.synod.stores.dynamodb;

import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromB;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromBool;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import dev.synod.fixtures.Dynalite;
import dev.synod.patterns.conformance.StoredData;
import dev.synod.patterns.conformance.StoredDataContract;
import dev.synod.patterns.conformance.StoredTransactionsContract;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.testing.Essential;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * The items of each format, one a line, with tabs between their attributes. The tests set the date,
 * so leases need not be moved to the future.
 */
@RequiresTool("dynalite")
@Essential
class DynamodbStoredDataTest {

  private static final Settings SETTINGS = StoreTable.newNamespace().withNamespace("stored");

  private final Wire wire = new Wire(Dynalite.port());

  @AfterEach
  void disconnect() {
    wire.client().close();
  }

  @Nested
  class Format1 implements StoredDataContract, StoredTransactionsContract {
    private DynamodbStore store;

    String recording() {
      return "format-1.tsv";
    }

    @BeforeEach
    void restore() throws IOException {
      Settings settings = StoreTable.newNamespace();
      try (InputStream file = getClass().getResourceAsStream(recording())) {
        new String(file.readAllBytes(), StandardCharsets.UTF_8)
            .replace("namespace S stored", "namespace S " + settings.namespace())
            .lines()
            .forEach(line -> wire.client().putItem(put -> put.tableName("synod").item(item(line))));
      }
      tick();
      store = DynamodbStore.over(wire.client(), settings);
    }

    @AfterEach
    void close() {
      store.close();
    }

    @Override
    public CoordinationStore store() {
      return store;
    }

    @Override
    public void tick() {
      wire.pass(Duration.ofMinutes(2));
    }
  }

  @Nested
  class Release43871858 extends Format1 {
    @Override
    public boolean describesRequests() {
      return true;
    }

    @Override
    String recording() {
      return "format-1-43871858.tsv";
    }
  }

  @Nested
  class Release0a254c921 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-0a254c921.tsv";
    }
  }

  @Nested
  class Releaseedf431041 extends Release43871858 {
    @Override
    String recording() {
      return "format-1-edf431041.tsv";
    }
  }

  @Nested
  class Release97bf3545d extends Release43871858 {
    @Override
    String recording() {
      return "format-1-97bf3545d.tsv";
    }
  }

  @Test
  @Tag("recording")
  void recordWhatThisVersionWrites() throws Exception {
    try (DynamodbStore store = DynamodbStore.over(wire.client(), SETTINGS)) {
      StoredData.write(store);
    }
    new Table(wire.client(), SETTINGS).raiseFloor(StoredData.FAR);
    List<String> lines =
        wire.client().scanPaginator(all -> all.tableName("synod")).items().stream()
            .filter(item -> item.get("namespace").s().startsWith("stored"))
            .map(DynamodbStoredDataTest::line)
            .toList();
    Files.write(Path.of("target", "format.tsv"), lines);
  }

  private static String line(Map<String, AttributeValue> item) {
    return new TreeMap<>(item)
        .entrySet().stream()
            .map(each -> each.getKey() + " " + each.getValue().type() + " " + text(each.getValue()))
            .collect(Collectors.joining("\t"));
  }

  private static String text(AttributeValue value) {
    return switch (value.type()) {
      case B -> Base64.getEncoder().encodeToString(value.b().asByteArray());
      case BOOL -> value.bool().toString();
      case N -> value.n();
      default -> value.s();
    };
  }

  private static Map<String, AttributeValue> item(String line) {
    Map<String, AttributeValue> item = new TreeMap<>();
    for (String attribute : line.split("\t")) {
      String[] parts = attribute.split(" ", 3);
      item.put(
          parts[0],
          switch (parts[1]) {
            case "B" -> fromB(SdkBytes.fromByteArray(Base64.getDecoder().decode(parts[2])));
            case "BOOL" -> fromBool(Boolean.valueOf(parts[2]));
            case "N" -> fromN(parts[2]);
            default -> fromS(parts[2]);
          });
    }
    return item;
  }
}
