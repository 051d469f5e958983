package dev.synod.spring.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.queue.TaskState;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.patterns.task.Tasks;
import dev.synod.spring.Applications;
import dev.synod.spring.Await;
import dev.synod.testing.Large;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** The guide's recipe for at most one waiting task for each entity. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Large
class ReindexGuideTest {
  record Reindex(long product) {}

  record Index(List<String> names, CountDownLatch release) {}

  @Configuration(proxyBeanMethods = false)
  @EnableTransactionManagement
  static class Transactions {}

  static class Products {
    private final JdbcTemplate database;
    private final Tasks<Reindex> reindex;

    Products(DataSource source, TaskQueues queues, Index index) {
      database = new JdbcTemplate(source);
      database.execute("create table product (id bigint primary key, name text, version bigint)");
      database.update("insert into product values (17, '', 0)");
      reindex =
          queues.of(
              "reindex",
              Reindex.class,
              (change, task) -> {
                index
                    .names()
                    .add(database.queryForObject("select name from product", String.class));
                index.release().await();
              });
    }

    @Transactional
    void rename(long id, String name) {
      database.update("update product set name = ?, version = version + 1 where id = ?", name, id);
      long version =
          database.queryForObject("select version from product where id = ?", long.class, id);
      reindex.cancel(id + "-v" + (version - 1));
      reindex.inOrderOf("product-" + id).add(id + "-v" + version, new Reindex(id));
    }
  }

  @Test
  void changesDuringAndAfterARunShareOneTaskAndNoneIsLost() {
    Index index = new Index(new CopyOnWriteArrayList<>(), new CountDownLatch(1));
    Applications.withDatabase()
        .withConfiguration(
            AutoConfigurations.of(DataSourceTransactionManagerAutoConfiguration.class))
        .withUserConfiguration(Transactions.class)
        .withBean(Index.class, () -> index)
        .withBean(Products.class)
        .run(application -> {
          Products products = application.getBean(Products.class);
          products.rename(17, "first");
          Await.until(() -> !index.names().isEmpty());

          IntStream.range(0, 20).parallel().forEach(n -> products.rename(17, "name " + n));
          products.rename(17, "during");
          assertThat(application.getBean(TaskStore.class).list("reindex", TaskState.WAITING, 0, 9))
              .hasSize(1);
          index.release().countDown();
          Await.until(() -> index.names().contains("during"));
          products.rename(17, "after");
          Await.until(() -> index.names().contains("after"));

          assertThat(index.names()).containsExactly("first", "during", "after");
        });
  }
}
