package com.example.bugs;

import dev.synod.junit.Network;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import javax.sql.DataSource;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;

/** Spring Integration: two instances share a lock. Query timeouts must not make unlock throw. */
public final class UnlockWithTimeouts implements Simulation.Test {

  @Override
  public void run(SimulatedRun run) {
    DataSource database = LockTable.empty();
    Network network =
        Network.of(Duration.ofMillis(1), Duration.ofMillis(50))
            .withFailures(0.2, () -> new QueryTimeoutException("timeout"));
    for (String instance : List.of("a", "b")) {
      DefaultLockRepository repository = new DefaultLockRepository(database, instance);
      repository.afterPropertiesSet();
      Lock lock =
          new JdbcLockRegistry(run.remote(LockRepository.class, repository, network)).obtain("job");
      run.start(
          instance,
          () -> {
            if (lock.tryLock(1, TimeUnit.SECONDS)) {
              run.sleep(Duration.ofMillis(5));
              lock.unlock();
            }
          });
    }
  }
}
