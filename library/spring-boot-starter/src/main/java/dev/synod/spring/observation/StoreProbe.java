package dev.synod.spring.observation;

import dev.synod.patterns.store.Capabilities;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.spring.store.StoreDescription;
import dev.synod.spring.task.QueuesInUse;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks whether the store and, if it is in use, the task table can be read. A backlog or a dead
 * letter does not count, because restarting the instance would not help.
 */
record StoreProbe(CoordinationStore store, QueuesInUse tasks) {

  /** Returns the details of a healthy store, and throws for any other. */
  Map<String, Object> details() {
    store.read("health");
    Capabilities capabilities = store.capabilities();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("engine", new StoreDescription(store).name());
    details.put("replication", capabilities.replication());
    details.put("durability", capabilities.durability());
    tasks
        .get()
        .ifPresent(queues -> {
          queues.runtime().store().find("health", "health");
          details.put("taskHandlers", queues.handled());
        });
    return details;
  }
}
