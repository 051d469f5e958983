package dev.synod.stores.dynamodb;

import dev.synod.fixtures.Dynalite;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;

/** The store's table on the emulator, and the clients of the tests. */
final class StoreTable {

  private static final AtomicInteger NAMESPACES = new AtomicInteger();

  private StoreTable() {}

  /** With all that the SDK would otherwise look for in its environment. */
  static DynamoDbClientBuilder client(int port) {
    return DynamoDbClient.builder()
        .endpointOverride(URI.create("http://127.0.0.1:" + port))
        .region(Region.US_EAST_1)
        .defaultsMode(DefaultsMode.STANDARD)
        .credentialsProvider(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("a", "b")));
  }

  private static final class Shared {
    static final DynamoDbClient CLIENT = client(Dynalite.port()).build();
    static final Settings TABLE = Settings.in("synod").withTimeout(Duration.ofMinutes(1));

    static {
      DynamodbStore.createSchema(CLIENT, TABLE);
    }
  }

  static DynamoDbClient client() {
    return Shared.CLIENT;
  }

  /** An empty namespace in a table that exists. */
  static Settings newNamespace() {
    return Shared.TABLE.withNamespace("test-" + NAMESPACES.incrementAndGet());
  }
}
