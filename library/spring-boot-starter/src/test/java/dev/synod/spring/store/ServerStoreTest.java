package dev.synod.spring.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.fixtures.Dynalite;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.Applications;
import dev.synod.testing.Large;
import dev.synod.testing.RequiresTool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Stores on MongoDB and DynamoDB. Other tests show that their clients alone change nothing. */
class ServerStoreTest {

  /** The SDK takes these before it looks anywhere else. */
  private static ApplicationContextRunner application(String url) {
    return Applications.bare()
        .withSystemProperties(
            "aws.accessKeyId=a",
            "aws.secretAccessKey=b",
            "aws.region=us-east-1",
            "aws.endpointUrl=http://127.0.0.1:1",
            "aws.disableEc2Metadata=true")
        .withPropertyValues(
            "spring.application.name=orders", "synod.store.timeout=1m", "synod.store.url=" + url);
  }

  @Test
  @RequiresTool("mongod")
  void aUrlOfMongodbGivesLocksInACollectionOfTheApplication() {
    try (MongodbServer server = MongodbServer.start()) {
      checkLocks(
          "mongodb://" + server.address() + "/shop",
          "shop.synod_orders is not initialized",
          "Mongodb (SINGLE_NODE, POWER_LOSS)");
    }
  }

  @Test
  @RequiresTool("dynalite")
  void aUrlOfDynamodbGivesLocksInItsTable() {
    checkLocks(
        "dynamodb://locks?region=eu-west-1&endpoint=http://127.0.0.1:" + Dynalite.port(),
        "table locks",
        "Dynamodb (LINEARIZABLE, POWER_LOSS)");
  }

  private static void checkLocks(String url, String withoutSchema, String description) {
    application(url)
        .withPropertyValues("synod.store.create-schema=false")
        .run(refused -> assertThat(refused).getFailure().hasStackTraceContaining(withoutSchema));
    application(url)
        .run(application -> {
          CoordinationStore store = application.getBean(CoordinationStore.class);
          assertThat(new StoreDescription(store)).hasToString(description);
          DistributedLock lock = application.getBean(DistributedLock.class);
          boolean held = lock.run("stock", handle -> store.read("lock/stock").orElseThrow().held());
          assertThat(held).isTrue();
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mongodb://ann:hush,hush@127.0.0.1:1/?proxyHost=127.0.0.1&proxyUsername=a&proxyPassword=hush | has no database name
          mongodb://ann:hush/hush@127.0.0.1:1/shop   | percent-encode special
          dynamodb://?region=eu-west-1               | table '', expected 3 to 255
          dynamodb://locks?zone=a                    | option 'zone=a', expected region=NAME
          """)
  @Large
  void aMalformedUrlIsExplainedWithoutItsPassword(String url, String explanation) {
    application(url)
        .run(refused -> {
          assertThat(refused).getFailure().hasStackTraceContaining(explanation);
          for (Throwable cause = refused.getStartupFailure();
              cause != null;
              cause = cause.getCause()) {
            assertThat(cause.getMessage()).doesNotContain("hush");
          }
        });
  }

  @ParameterizedTest
  @CsvSource({
    "mongodb://h/shop?proxyPassword=ab@cd&w=1, mongodb://h/shop?proxyPassword=…&w=1",
    "mongodb://ann:mypassword=1@h/shop, mongodb://…@h/shop",
    "password=secret, password=…"
  })
  void noPartOfAPasswordIsShown(String url, String shown) {
    assertThat(ServerStore.withoutPassword(url)).isEqualTo(shown);
  }
}
