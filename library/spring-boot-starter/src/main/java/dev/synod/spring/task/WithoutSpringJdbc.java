package dev.synod.spring.task;

import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.queue.TaskStore.TransactionWork;
import dev.synod.patterns.task.TaskTransactions;
import java.sql.Connection;
import java.util.function.Function;
import java.util.function.Supplier;

/** Without Spring JDBC, no transaction can be joined, so callers must pass their connections. */
record WithoutSpringJdbc(TaskTable table, Supplier<TaskStore> store) implements TaskTransactions {

  @Override
  public <R> R inCurrent(Function<Connection, R> work) {
    table.database(); // A missing database is the more useful message.
    throw new IllegalStateException(
        "Tasks cannot join a transaction without Spring JDBC. Add spring-boot-starter-jdbc, or pass"
            + " a connection with in(connection).");
  }

  @Override
  public <R> R inNew(TransactionWork<R> work) throws Exception {
    return store.get().transaction(work);
  }

  @Override
  public void afterCommit(Runnable listener) {
    listener.run();
  }
}
