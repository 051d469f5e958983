package dev.synod.patterns.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.host.Host;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.SurveyedTask;
import dev.synod.patterns.queue.TaskStore;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryTaskStoreTest implements TaskStoreContract, TaskDispatchContract {
  private MemoryTaskStore store = new MemoryTaskStore(new JvmHost());
  private Duration pause = Duration.ZERO;
  private long nowNanos;

  @Test
  void pausesDuringASurveyDoNotReorderTheRunningTasks() {
    store = new MemoryTaskStore(pausingHost());
    for (String id : List.of("first", "second")) {
      add(task(id));
      claimOnly(id);
    }

    pause = Duration.ofMillis(1);

    assertThat(store.survey().examine(List.of(QUEUE), 10).getFirst().running().first())
        .extracting(SurveyedTask::id)
        .containsExactly("first", "second");
  }

  /** Returns a host whose clock advances by a nanosecond and the pause with each reading. */
  private Host pausingHost() {
    Host real = new JvmHost();
    return (Host)
        Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, arguments) -> {
              if (!method.getName().equals("nanoTime")) {
                return method.invoke(real, arguments);
              }
              nowNanos += 1 + pause.toNanos();
              return nowNanos;
            });
  }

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
