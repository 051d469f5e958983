package com.example.bugs;

import dev.synod.junit.Network;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.StorageAccessor;
import net.javacrumbs.shedlock.support.StorageBasedLockProvider;

/** ShedLock: the database may be down at first. The job must run once it is up. */
public final class OutageAtFirstAttempt implements Simulation.Test {

  /** Like ShedLock's JDBC accessors, this returns false for a failed insert. */
  private record Table(Instant upAt, Map<String, Boolean> locked) implements StorageAccessor {
    @Override
    public boolean insertRecord(LockConfiguration lock) {
      return !Instant.now().isBefore(upAt) && locked.putIfAbsent(lock.getName(), true) == null;
    }

    @Override
    public boolean updateRecord(LockConfiguration lock) {
      if (Instant.now().isBefore(upAt)) {
        throw new LockException("the database is down", null);
      }
      return locked.replace(lock.getName(), false, true);
    }

    @Override
    public void unlock(LockConfiguration lock) {
      locked.put(lock.getName(), false);
    }
  }

  @Override
  public void run(SimulatedRun run) throws InterruptedException {
    Table table =
        new Table(Instant.now().plusMillis(run.random().nextInt(3) * 500L), new HashMap<>());
    Network network = Network.of(Duration.ofMillis(1), Duration.ofMillis(50));
    LockProvider locks =
        new StorageBasedLockProvider(run.remote(StorageAccessor.class, table, network)) {};
    for (int attempt = 0; attempt < 5; attempt++) {
      try {
        if (locks
            .lock(new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(1), Duration.ZERO))
            .isPresent()) {
          return;
        }
      } catch (LockException down) {
        run.note("skips the job");
      }
      run.sleep(Duration.ofMillis(1000));
    }
    throw new AssertionError("the job never ran");
  }
}
