package dev.synod.stores.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import dev.synod.fixtures.MongodbServer;
import dev.synod.patterns.store.Bytes;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Mutation;
import dev.synod.patterns.store.Nonce;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.patterns.store.Stored;
import dev.synod.testing.RequiresTool;
import java.time.Duration;
import java.util.SplittableRandom;
import org.bson.Document;
import org.junit.jupiter.api.Test;

/** The pipeline answers as {@link Stored#decide} does at the instant that the server used. */
@RequiresTool("mongod")
class MongodbPropertyTest {

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void everyAnswerIsThatOfTheContract() {
    MongoClient client = MongodbServer.shared().client();
    MongoCollection<Document> documents = StoreCollection.emptied(client);
    try (MongodbStore store = MongodbStore.over(client, StoreCollection.SETTINGS)) {
      Stored model = null;
      for (int step = 0; step < 300; step++) {
        model = step % 30 == 0 ? null : model;
        Operation operation = draw("key " + step / 30, model);

        Result result = store.apply(operation);

        long now = documents.find(Filters.eq(operation.key())).first().getLong("checkedAt");
        Stored.Decision decision = Stored.decide(model, operation, now, now);
        if (decision instanceof Stored.Decision.Write(Stored next)) {
          model = next;
          decision = new Stored.Decision.Answer(new Result.Applied(next.entry(now)));
        }
        assertThat(new Stored.Decision.Answer(result))
            .as("seed 1, step %d: %s", step, operation)
            .isEqualTo(decision);
      }
    }
  }

  /** Few nonces and short leases, so that repetitions and ends of leases are met. */
  private Operation draw(String key, Stored model) {
    Nonce nonce = new Nonce(0, random.nextInt(4));
    long revision = model == null ? 1 : model.revision() - random.nextInt(5) / 4;
    Guard owner =
        new Guard.Owner(model == null || random.nextInt(5) == 0 ? nonce : model.nonce(), revision);
    Duration lease = Duration.ofMillis(random.nextBoolean() ? 1 : random.nextInt(1, 10_000));
    Mutation put = new Mutation.Put(Bytes.utf8("$" + random.nextInt()), lease, lease);
    Guard[] guards = {owner, new Guard.Revision(revision), Guard.absent(), Guard.absentOrExpired()};
    return switch (random.nextInt(4)) {
      case 0 -> new Operation(key, nonce, owner, new Mutation.Renew(lease));
      case 1 -> new Operation(key, nonce, guards[random.nextInt(2)], new Mutation.Release());
      default -> new Operation(key, nonce, guards[random.nextInt(4)], put);
    };
  }
}
