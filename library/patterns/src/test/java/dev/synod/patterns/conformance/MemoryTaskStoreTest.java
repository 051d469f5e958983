package dev.synod.patterns.conformance;

import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskStore;
import java.sql.Connection;
import java.util.List;

class MemoryTaskStoreTest implements TaskStoreContract, TaskDispatchContract {
  private final MemoryTaskStore store = new MemoryTaskStore(new JvmHost());

  @Override
  public TaskStore store() {
    return store;
  }

  @Override
  public Connection connection() {
    return store.connect();
  }

  @Override
  public List<Integer> higherIsolationLevels() {
    return List.of();
  }

  @Override
  public boolean notifies() {
    return true;
  }
}
