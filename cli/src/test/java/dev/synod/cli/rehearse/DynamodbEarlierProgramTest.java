package dev.synod.cli.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.template.BuildFile;
import dev.synod.testing.RequiresTool;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that name no environment compile with the generated classes, and find their tables. */
@RequiresTool({"aws", "node", "dynalite"})
class DynamodbEarlierProgramTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [us-east-1]
      dataClasses:
        - id: stock
          engine: DynamoDB
          ops:
            - {id: look, kind: read, rate: 1}
            - {id: add, kind: insert, rate: 1}
          invariants:
            - {id: fair, expr: no two are alike, type: unique, ops: [add]}
      """;

  /** The calls of {@code earlier} are those of release 4b79ef9e. */
  private static final String PROGRAM =
      """
      package app;

      import dev.synod.patterns.idempotency.*;
      import dev.synod.patterns.store.*;
      import dev.synod.patterns.store.Capabilities.Durability;
      import dev.synod.stores.h2.H2Store;
      import java.nio.file.Path;
      import java.util.*;
      import shop.StockRequests;
      import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
      import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

      public class Program {
        @SuppressWarnings("deprecation")
        public static List<String> run(DynamoDbClient client) throws Exception {
          List<String> seen = new ArrayList<>();
          var store = H2Store.open(Path.of("STORE"), Durability.POWER_LOSS);
          var earlier = new StockRequests(store);
          for (int retry = 0; retry < 2; retry++) {
            earlier.add("ann", new IdempotencyKey("k"), Bytes.EMPTY, ResultCodec.text(), attempt -> {
              client.putItem(it ->
                  it.tableName("shop.stock").item(Map.of("id", AttributeValue.fromS("pen"))));
              seen.add("added");
              return new ActionResult.Definite<>("");
            });
          }
          seen.add(earlier.alone("pen", lock -> "locked"));
          seen.add(new StockRequests(client).look("pen").get("id").s());
          seen.add(new StockRequests(client, "").look("pen").get("id").s());
          store.close();
          return seen;
        }
      }
      """;

  @Test
  void theConstructorsOfBothReleasesWork(@TempDir Path directory) throws Exception {
    List<BuildFile> application =
        List.of(
            new BuildFile("java/app/Program.java", PROGRAM.replace("STORE", directory + "/store")));
    try (DynamodbService service = new DynamodbService(directory, REQUIREMENTS, "", application)) {
      assertThat(service.run("app.Program")).isEqualTo(List.of("added", "locked", "pen", "pen"));
      assertThat(service.text("policy.json")).contains("table/shop.stock\"");
    }
  }
}
