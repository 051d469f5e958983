package dev.synod.stores.mongodb;

import static dev.synod.patterns.conformance.StoreUnderTest.claim;
import static dev.synod.patterns.conformance.StoreUnderTest.put;
import static dev.synod.stores.mongodb.StoreCollection.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.conformance.RestartContract;
import dev.synod.patterns.store.Capabilities.Replication;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.Entry;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.StoreException;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica set of three members whose primary is killed, or loses its majority. */
@Tag("soak")
@RequiresTool("mongod")
class MongodbFailOverSoakTest implements RestartContract, OnMongodb {

  private static List<MongodbServer> members;
  private static MongoClient client;
  private final AtomicLong nonces = new AtomicLong();
  private MongodbStore store;

  @BeforeAll
  static void start() {
    members = MongodbServer.replicaSet(3);
    List<String> addresses = members.stream().map(MongodbServer::address).toList();
    client = MongoClients.create("mongodb://" + String.join(",", addresses) + "/?replicaSet=set");
  }

  @AfterAll
  static void stop() {
    client.close();
    members.forEach(MongodbServer::close);
  }

  @BeforeEach
  void open() {
    StoreCollection.emptied(client);
    store = MongodbStore.over(client, SETTINGS);
  }

  @Override
  public CoordinationStore store() {
    return store;
  }

  /** The old primary comes back only after another has taken over. */
  @Override
  public void killAndRestart() {
    MongodbServer old = primary();
    old.kill();
    primary();
    old.restart();
  }

  private static MongodbServer primary() {
    members.getFirst().await(() -> members.stream().anyMatch(MongodbServer::isPrimary));
    return members.stream().filter(MongodbServer::isPrimary).findFirst().orElseThrow();
  }

  @Test
  void aReplicaSetIsLinearizable() {
    assertThat(store.capabilities().replication()).isEqualTo(Replication.LINEARIZABLE);
  }

  /** An increment whose outcome stayed unknown may count or not; all others count once. */
  @Test
  void noIncrementIsLostOrCountedTwiceWhilePrimariesAreKilled() {
    applied(put("counter", 0, Guard.absent(), "0"));
    AtomicBoolean over = new AtomicBoolean();
    AtomicLong acknowledged = new AtomicLong();
    AtomicLong unknown = new AtomicLong();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Runnable writer =
          () -> {
            while (!over.get()) {
              Result result = increment();
              acknowledged.addAndGet(result instanceof Result.Applied ? 1 : 0);
              unknown.addAndGet(result instanceof Result.Unknown ? 1 : 0);
            }
          };
      var writers =
          Stream.generate(() -> CompletableFuture.runAsync(writer, threads)).limit(4).toList();
      try {
        for (int kills = 0; kills < 5; kills++) {
          long before = acknowledged.get();
          members.getFirst().await(() -> acknowledged.get() > before + 20);
          killAndRestart();
        }
      } finally {
        over.set(true);
      }
      writers.forEach(CompletableFuture::join);
    }

    assertThat(Long.parseLong(entryAtLast("counter").value().toUtf8()))
        .isBetween(acknowledged.get(), acknowledged.get() + unknown.get());
  }

  private Result increment() {
    Entry seen = entryAtLast("counter");
    String next = Long.toString(Long.parseLong(seen.value().toUtf8()) + 1);
    return store.apply(
        put("counter", nonces.incrementAndGet(), new Guard.Revision(seen.revision()), next));
  }

  /** It still believes that it is the primary, as a deposed one does, and has all the data. */
  @Test
  void aPrimaryWhoseWritesReachNobodyNeitherGrantsNorRefusesNorReads() {
    applied(claim("held", 1));
    MongodbServer primary = primary();
    List<MongodbServer> others = members.stream().filter(one -> one != primary).toList();
    try (MongodbStore impatient =
        MongodbStore.over(primary.client(), SETTINGS.withTimeout(Duration.ofSeconds(3)))) {
      others.forEach(one -> replicate(one, false));
      // A batch that was asked for before may still arrive, so the first request proves nothing.
      impatient.apply(claim("first", 2));

      assertThat(impatient.apply(claim("new", 3))).isInstanceOf(Result.Unknown.class);
      assertThat(impatient.apply(claim("held", 4))).isInstanceOf(Result.Unknown.class);
      assertThatExceptionOfType(StoreException.class).isThrownBy(() -> impatient.read("held"));
      assertThatExceptionOfType(StoreException.class).isThrownBy(() -> impatient.byKey("", "", 9));
    } finally {
      others.forEach(one -> replicate(one, true));
    }
    assertThat(untilKnown(claim("new", 3))).isInstanceOf(Result.Applied.class);
  }

  private static void replicate(MongodbServer secondary, boolean on) {
    secondary.admin(
        new Document("configureFailPoint", "stopReplProducer")
            .append("mode", on ? "off" : "alwaysOn"));
  }
}
