package com.example.bugs;

import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import javax.sql.DataSource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** Spring Integration: unlock must throw if another instance has taken over the lock. */
public final class ExpiredLock implements Simulation.Test {

  private final DataSource h2 = LockTable.empty();

  @Override
  public void run(SimulatedRun run) throws InterruptedException {
    DataSource database = run.jdbc(h2);
    for (String instance : List.of("a", "b")) {
      DefaultLockRepository repository = new DefaultLockRepository(database, instance);
      repository.setTransactionManager(new DataSourceTransactionManager(database));
      repository.afterPropertiesSet();
      repository.afterSingletonsInstantiated();
      JdbcLockRegistry registry = new JdbcLockRegistry(repository);
      registry.setIdleBetweenTries(Duration.ofSeconds(5));
      Lock lock = registry.obtain("job");
      // The work is far shorter than the lock's 10 seconds, so only a pause lets it expire.
      run.request(
          instance,
          () -> {
            if (lock.tryLock(30, TimeUnit.SECONDS)) {
              List<String> holders =
                  new JdbcTemplate(database)
                      .queryForList("select CLIENT_ID from INT_LOCK", String.class);
              lock.unlock();
              if (!holders.contains(instance)) {
                throw new AssertionError("the lock was lost, but unlock succeeded");
              }
            }
          });
    }
    run.join();
  }
}
