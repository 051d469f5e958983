package dev.synod.stores.dynamodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.nonce;
import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.fixtures.Dynalite;
import dev.synod.patterns.conformance.FaultyProxy;
import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.OrderedScan;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.GuideCode;
import dev.synod.testing.RequiresTool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReplicaDescription;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** What the store sends, and what happens if others act between two of its requests. */
@RequiresTool("dynalite")
class DynamodbRequestsTest implements StoreUnderTest {

  private final Settings settings = StoreTable.newNamespace();
  private final FaultyProxy proxy = FaultyProxy.to(Dynalite.port());
  private final Wire wire = new Wire(proxy.port());
  private DynamodbStore store;
  private OrderedScan scan;

  @BeforeEach
  void open() {
    store = DynamodbStore.over(wire.client(), settings);
    scan = store.orderedScan().orElseThrow();
  }

  @AfterEach
  void close() {
    store.close();
    wire.client().close();
    proxy.close();
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  @Override
  public void tick() {
    wire.pass(Duration.ofMinutes(2));
  }

  @Test
  void operationsTakeTheRequestsOfTheManual() {
    assertThat(wire.sentBy(() -> applied(claim("key", 1))))
        .containsExactly("GetItem", "PutItem", "GetItem", "PutItem");
    Entry held = entry("key");

    assertThat(wire.sentBy(() -> refused(claim("key", 2)))).containsExactly("GetItem");
    assertThat(wire.sentBy(() -> applied(Operation.release(held, nonce(3))))).hasSize(2);
    assertThat(wire.sentBy(() -> applied(claim("key", 4)))).hasSize(2);
    assertThat(wire.sentBy(() -> scan.byKey("", "", 9))).hasSize(1);
    wire.pass(Duration.ofDays(1));
    assertThat(wire.sentBy(() -> scan.due("", 9))).hasSize(3);
    assertThat(wire.sentBy(() -> store.cleanUp(9))).hasSize(4);
  }

  @Test
  void thePolicyOfTheGuideNamesTheRequestsOfTheStore() throws IOException {
    List<String> sent =
        wire.sentBy(() -> {
          DynamodbStore.createSchema(wire.client(), settings);
          releasedForgettably(1);
          tick();
          store.cleanUp(9);
        });

    assertThat(
            Pattern.compile("\"dynamodb:(\\w+)\"")
                .matcher(GuideCode.after("## DynamoDB", "docs/libraries/production.md"))
                .results()
                .map(action -> action.group(1)))
        .hasSameElementsAs(sent);
  }

  @Test
  void aCleanUpGoesOnPastItemsThatOthersHaveDeleted() {
    for (String key : List.of("a", "b", "c")) {
      applied(claim(key, 1));
    }
    wire.pass(Duration.ofDays(400));
    try (DynamodbStore other = DynamodbStore.over(wire.client(), settings)) {
      wire.before(3, () -> assertThat(other.cleanUp(1)).isOne());

      wire.sentBy(() -> assertThat(store.cleanUp(2)).isEqualTo(2));
    }
  }

  private long releasedForgettably(long nonce) {
    Entry held = applied(Operation.claim("key", nonce(nonce), Bytes.EMPTY, LONG, Duration.ZERO));
    return applied(Operation.release(held, nonce(nonce + 1))).revision();
  }

  @Test
  void aWriteWhoseReplyIsLostIsNotSentAgainAndItsOutcomeIsUnknown() {
    Entry first = applied(put("key", 1, Guard.absent(), "a"));
    Operation next = put("key", 2, new Guard.Revision(first.revision()), "b");
    wire.before(2, proxy::cutNextReply);

    assertThat(wire.sentBy(() -> assertThat(store.apply(next)).isInstanceOf(Result.Unknown.class)))
        .containsExactly("GetItem", "PutItem");
    assertThat(entry("key").value().toUtf8()).isEqualTo("b");
  }

  @Test
  void aRevisionAscendsAlthoughTheKeyCameAndWentAfterTheFloorWasRead() {
    AtomicLong deleted = new AtomicLong();
    wire.before(
        4,
        () -> {
          deleted.set(releasedForgettably(10));
          tick();
          store.cleanUp(9);
          wire.pass(Duration.ofHours(-1));
        });

    wire.sentBy(() -> applied(claim("key", 1)));

    assertThat(deleted.get()).isPositive().isLessThan(entry("key").revision());
  }

  @Test
  void aClaimFailsIfTheLeaseThatItSawEndedWasRenewedMeanwhile() {
    Entry held = applied(claim("key", 1, Duration.ofSeconds(10)));
    tick();
    wire.before(
        2,
        () -> {
          wire.pass(Duration.ofMinutes(-2)); // the renewal was decided in time, and arrives late
          applied(Operation.renew(held, nonce(2), LONG));
        });

    wire.sentBy(() -> refused(claim("key", 3)));

    assertThat(entry("key").heldBy(nonce(1))).isTrue();
  }

  @Test
  void anIndexThatIsBehindMakesNoRenewedEntryDueOrDeleted() {
    applied(Operation.claim("key", nonce(1), Bytes.EMPTY, shortLease(), Duration.ZERO));
    tick();
    AtomicReference<QueryResponse> stale = new AtomicReference<>();
    wire.changeAnswers(answer ->
        answer instanceof QueryResponse page
            ? stale.updateAndGet(old -> old == null ? page : old)
            : answer);
    assertThat(scan.due("", 9)).hasSize(1);

    applied(claim("key", 2));

    assertThat(scan.due("", 9)).isEmpty();
    assertThat(store.cleanUp(9)).isZero();
    assertThat(entry("key").held()).isTrue();
  }

  @Test
  void aPlaceholderIsNoEntryAndIsDeletedInTheEnd() {
    wire.before(4, proxy::cutNextRequest);
    wire.sentBy(() -> assertThat(store.apply(claim("a", 1))).isInstanceOf(Result.Unknown.class));
    applied(claim("b", 2));

    assertThat(store.read("a")).isEmpty();
    assertThat(scan.byKey("", "", 1)).extracting(Entry::key).containsExactly("b");
    tick();
    assertThat(store.cleanUp(9)).isOne();
  }

  @Test
  void aScanGoesOnAfterAFullAnswer() {
    Bytes large = Bytes.of(new byte[store.capabilities().limits().valueBytes()]);
    for (int number = 0; number < 4; number++) {
      applied(Operation.claim("key" + number, nonce(number), large, LONG, LONG));
    }

    assertThat(wire.sentBy(() -> assertThat(scan.byKey("key", "a", 9)).hasSize(4))).hasSize(2);
  }

  @Test
  void anInterruptEndsNoCallAndIsKept() {
    Thread.currentThread().interrupt();
    Result result = store.apply(claim("key", 1));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(result).isInstanceOf(Result.Applied.class);
  }

  @Test
  void aServiceThatTellsNoTimeIsRefused() {
    wire.dropDates();

    assertRefused(settings, "Date header");
  }

  @Test
  void aTableThatIsMissingOrUnsuitableIsNamed() {
    assertRefused(Settings.in("missing").withTimeout(LONG), "table missing");
    describe(table -> table.replicas(ReplicaDescription.builder().regionName("eu-west-1").build()));
    assertRefused(settings, "other regions");
    describe(table -> table.globalSecondaryIndexes(List.of()));
    assertRefused(settings, "requires a global secondary index due");
    describe(table -> table.keySchema(KeySchemaElement.builder().attributeName("id").build()));
    assertRefused(settings, "has the key attributes [id]");
  }

  private void describe(Consumer<TableDescription.Builder> change) {
    wire.changeAnswers(answer ->
        answer instanceof DescribeTableResponse told
            ? told.toBuilder().table(told.table().copy(change)).build()
            : answer);
  }

  private void assertRefused(Settings settings, String reason) {
    assertThatExceptionOfType(StoreException.class)
        .isThrownBy(() -> DynamodbStore.over(wire.client(), settings))
        .withMessageContaining(reason)
        .matches(failure -> !failure.isTransient());
  }

  @Test
  void badSettingsAreNamed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Settings.in("ab"))
        .withMessageContaining("table 'ab'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> settings.withNamespace("a#floor"))
        .withMessageContaining("namespace 'a#floor'");
  }
}
