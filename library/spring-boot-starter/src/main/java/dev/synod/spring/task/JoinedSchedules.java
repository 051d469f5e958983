package dev.synod.spring.task;

import dev.synod.patterns.queue.NewTask;
import dev.synod.patterns.queue.ScheduleTable;
import dev.synod.patterns.store.Bytes;
import java.sql.Connection;
import java.util.Optional;
import java.util.function.Function;

/** The schedules of the store bean, whose changes join the calling thread's transaction. */
record JoinedSchedules(DeferredStore store) implements ScheduleTable {

  @Override
  public Snapshot read() {
    return store.table().store().schedules().read();
  }

  @Override
  public ScheduleTable in(Connection transaction) {
    return store.storeFor(transaction).schedules().in(transaction);
  }

  @Override
  public Snapshot readForUpdate(String name) {
    return inCurrent(table -> table.readForUpdate(name));
  }

  @Override
  public boolean replace(String name, long revision, Bytes state, Optional<NewTask> task) {
    return inCurrent(table -> table.replace(name, revision, state, task));
  }

  @Override
  public boolean delete(String name, long revision) {
    return inCurrent(table -> table.delete(name, revision));
  }

  private <R> R inCurrent(Function<ScheduleTable, R> work) {
    return store.transactions().hasCurrent()
        ? store.transactions().inCurrent(joined -> work.apply(in(joined)))
        : work.apply(store.table().store().schedules());
  }
}
