package dev.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.patterns.election.LeaderElection;
import dev.synod.patterns.host.JvmHost;
import dev.synod.patterns.idempotency.FailureClassifier;
import dev.synod.patterns.idempotency.Idempotency;
import dev.synod.patterns.lease.Leases;
import dev.synod.patterns.lock.DistributedLock;
import dev.synod.patterns.lock.Purpose;
import dev.synod.patterns.queue.MemoryTaskStore;
import dev.synod.patterns.queue.TaskStore;
import dev.synod.patterns.saga.SagaOptions;
import dev.synod.patterns.store.CoordinationStore;
import dev.synod.patterns.store.MemoryStore;
import dev.synod.patterns.task.TaskQueues;
import dev.synod.spring.call.CallPolicies;
import dev.synod.testing.Large;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an application defines itself takes the place of what the starter would. */
@Large
class BackOffTest {

  /** A bean of the application. */
  record Own<T>(Class<T> type, T bean) {}

  static List<Own<?>> beans() {
    CoordinationStore store = new MemoryStore(InstantSource.system());
    TaskStore tasks = new MemoryTaskStore(new JvmHost());
    return List.of(
        new Own<>(CoordinationStore.class, store),
        new Own<>(Leases.class, Leases.over(store)),
        new Own<>(DistributedLock.class, DistributedLock.over(store, Purpose.EFFICIENCY)),
        new Own<>(LeaderElection.class, LeaderElection.over(store, "own")),
        new Own<>(Idempotency.class, Idempotency.over(store)),
        new Own<>(FailureClassifier.class, FailureClassifier.cautious()),
        new Own<>(SagaOptions.class, SagaOptions.DEFAULT),
        new Own<>(TaskStore.class, tasks),
        new Own<>(TaskQueues.class, TaskQueues.over(tasks)),
        new Own<>(CallPolicies.class, new CallPolicies(Map.of())));
  }

  @ParameterizedTest
  @MethodSource("beans")
  <T> void theBeanOfTheApplicationCounts(Own<T> own) {
    Applications.bare()
        .withBean("own", own.type(), own::bean)
        .run(application -> assertThat(application).getBean(own.type()).isSameAs(own.bean()));
  }
}
