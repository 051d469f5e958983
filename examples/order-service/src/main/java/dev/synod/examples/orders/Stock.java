package dev.synod.examples.orders;

import dev.synod.patterns.guard.FenceColumn;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.idempotency.Idempotent;
import dev.synod.spring.schedule.Recurring;
import java.sql.Connection;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Manages the inventory. */
@RestController
class Stock {

  private static final FenceColumn FENCE =
      new FenceColumn("stock", "item", "fence", Observer.none());

  private final DistributedLock lock;
  private final Supplier supplier;
  private final Tasks<Supplier.Purchase> purchases;
  private final JdbcClient database;
  private final JdbcTemplate connections;
  private final TransactionTemplate transactions;

  Stock(
      DistributedLock lock,
      Supplier supplier,
      TaskQueues queues,
      JdbcTemplate connections,
      TransactionTemplate transactions) {
    this.lock = lock;
    this.supplier = supplier;
    this.purchases =
        queues.of(
            "purchase",
            Supplier.Purchase.class,
            (purchase, task) -> supplier.send(purchase, task.keyFor("purchase")));
    this.database = JdbcClient.create(connections);
    this.connections = connections;
    this.transactions = transactions;
  }

  /**
   * Restocks an item up to the supplier's forecast. The forecast is too slow for a database
   * transaction, so a lock keeps two instances from applying forecasts in the wrong order.
   */
  @PostMapping("/stock/{item}/deliveries")
  int refill(@PathVariable String item) throws InterruptedException {
    return lock.run(
        "stock/" + item,
        handle -> {
          int target = supplier.forecast(item);
          return transactions.execute(status -> buy(item, target, handle.token()));
        });
  }

  /** Commits the new stock together with its purchase. The fence rejects an expired lock holder. */
  private int buy(String item, int target, long token) {
    connections.execute((Connection connection) -> {
      FENCE.admit(connection, item, token);
      return item;
    });
    int number = Math.max(0, target - free(item));
    if (number > 0) {
      database.sql("update stock set free = ? where item = ?").params(target, item).update();
      purchases.add(item + "/" + token, new Supplier.Purchase(item, number));
    }
    return number;
  }

  /** Records a return once: the stock update and the idempotency record commit together. */
  @PostMapping("/stock/{item}/returns")
  @Idempotent(inTransaction = true)
  int acceptReturn(@PathVariable String item, @RequestBody int number) {
    database
        .sql("update stock set free = free + ?, sent = sent - ? where item = ?")
        .params(number, number, item)
        .update();
    return free(item);
  }

  private int free(String item) {
    return database
        .sql("select free from stock where item = ?")
        .param(item)
        .query(Integer.class)
        .single();
  }

  /** An interrupted run is repeated, and then buys only what is still missing. */
  @Recurring(name = "refill", cron = "0 0 2 * * *")
  void refillEachNight() throws InterruptedException {
    List<String> items =
        database.sql("select item from stock").query((row, index) -> row.getString("item")).list();
    for (String item : items) {
      refill(item);
    }
  }
}
