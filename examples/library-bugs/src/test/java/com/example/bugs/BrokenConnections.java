package com.example.bugs;

import dev.synod.junit.Network;
import dev.synod.junit.SimulatedRun;
import dev.synod.junit.Simulation;
import java.time.Duration;
import java.util.List;
import org.apache.commons.pool2.BasePooledObjectFactory;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPool;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;

/** Commons Pool: two threads borrow the only connection. Neither may hang if they invalidate it. */
public record BrokenConnections(boolean invalidate) implements Simulation.Test {

  public BrokenConnections() {
    this(true);
  }

  @Override
  public void run(SimulatedRun run) {
    GenericObjectPool<Object> pool =
        pool(
            run.remote(
                Runnable.class, () -> {}, Network.of(Duration.ofMillis(1), Duration.ofMillis(50))));
    for (String borrower : List.of("a", "b")) {
      run.start(
          borrower,
          () -> {
            Object connection = pool.borrowObject();
            if (invalidate) {
              pool.invalidateObject(connection);
            } else {
              pool.returnObject(connection);
            }
          });
    }
  }

  private static GenericObjectPool<Object> pool(Runnable server) {
    GenericObjectPoolConfig<Object> config = new GenericObjectPoolConfig<>();
    config.setMaxTotal(1);
    config.setJmxEnabled(false);
    return new GenericObjectPool<>(
        new BasePooledObjectFactory<>() {
          @Override
          public Object create() {
            server.run();
            return new Object();
          }

          @Override
          public void destroyObject(PooledObject<Object> connection) {
            server.run();
          }

          @Override
          public PooledObject<Object> wrap(Object connection) {
            return new DefaultPooledObject<>(connection);
          }
        },
        config);
  }
}
