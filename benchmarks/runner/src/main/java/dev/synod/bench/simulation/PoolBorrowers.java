package dev.synod.bench.simulation;

import dev.synod.junit.Request;
import dev.synod.junit.Simulation;
import java.util.List;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/** Two threads borrow the only object of a Commons Pool. If they invalidate it, one can hang. */
final class PoolBorrowers implements Subject {

  @Override
  public void simulate(boolean faulty, Runs runs) {
    Simulation.seeds(SEEDS)
        .explore(run ->
            runs.observe(
                run,
                () -> {
                  GenericObjectPool<Object> pool = pool();
                  Request<Long> ann = run.request("ann", () -> borrow(pool, faulty));
                  Request<Long> bob = run.request("bob", () -> borrow(pool, faulty));
                  run.join();
                  return List.of(ann.result(), bob.result(), pool.getMaxBorrowWaitDuration());
                }));
  }

  @Override
  public boolean failsOn(PlainThreads threads) throws Exception {
    GenericObjectPool<Object> pool = pool();
    return !threads.finish(() -> borrow(pool, true));
  }

  private static long borrow(GenericObjectPool<Object> pool, boolean invalidate) throws Exception {
    Object borrowed = pool.borrowObject();
    long position = pool.getBorrowedCount();
    if (invalidate) {
      pool.invalidateObject(borrowed);
    } else {
      pool.returnObject(borrowed);
    }
    return position;
  }

  private static GenericObjectPool<Object> pool() {
    GenericObjectPoolConfig<Object> config = new GenericObjectPoolConfig<>();
    config.setMaxTotal(1);
    config.setJmxEnabled(false);
    return new GenericObjectPool<>(
        new BasePooledObjectFactory<Object>() {
          @Override
          public Object create() {
            return new Object();
          }

          @Override
          public PooledObject<Object> wrap(Object object) {
            return new DefaultPooledObject<>(object);
          }
        },
        config);
  }
}
