package dev.synod.stores.postgres;

import dev.synod.patterns.conformance.StoreUnderTest;
import dev.synod.patterns.store.Guard;
import dev.synod.patterns.store.Operation;
import dev.synod.patterns.store.Result;
import dev.synod.stores.jdbc.Schema;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** A store whose test decides which operations form a group, by holding up the one before them. */
final class HeldUpStore {

  private static final String BLOCKER = "blocker";

  private final PostgresStore store;
  private final AtomicInteger calls = new AtomicInteger();
  private volatile CompletableFuture<Void> gate = new CompletableFuture<>();

  /** An operation in a virtual thread, and the thread's interrupt status after it. */
  record Call(Thread thread, CompletableFuture<Result> result, CompletableFuture<Boolean> flag) {}

  HeldUpStore(DataSource connections, PostgresOptions options, Schema schema) {
    store = PostgresStore.over(gated(connections), options, schema, Duration.ofHours(1));
  }

  private DataSource gated(DataSource connections) {
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (self, method, arguments) -> {
              if (Thread.currentThread().getName().equals(BLOCKER)) {
                gate.join();
                throw new SQLException("the blocker has no connection");
              }
              calls.incrementAndGet();
              try {
                return method.invoke(connections, arguments);
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            });
  }

  PostgresStore store() {
    return store;
  }

  /** Returns the number of round trips since the last group was gathered. */
  int roundTrips() {
    return calls.get();
  }

  /** Starts the operations, which wait until {@link #release}. The first one sends the group. */
  List<Call> gather(Operation... operations) {
    gate = new CompletableFuture<>();
    start(BLOCKER, StoreUnderTest.put(BLOCKER, 0, Guard.absent(), ""));
    calls.set(0);
    List<Call> started = new ArrayList<>();
    for (Operation operation : operations) {
      started.add(start("caller", operation));
    }
    return started;
  }

  void release() {
    gate.complete(null);
  }

  /** Applies the operations as one group. */
  List<Result> together(Operation... operations) {
    List<Call> started = gather(operations);
    release();
    return started.stream().map(call -> call.result().join()).toList();
  }

  /** Returns when the call has ended, or waits for the gate or its group. */
  private Call start(String name, Operation operation) {
    CompletableFuture<Result> result = new CompletableFuture<>();
    CompletableFuture<Boolean> flag = new CompletableFuture<>();
    Runnable work =
        () -> {
          try {
            result.complete(store.apply(operation));
          } catch (RuntimeException failure) {
            result.completeExceptionally(failure);
          }
          flag.complete(Thread.interrupted());
        };
    Thread thread = Thread.ofVirtual().name(name).start(work);
    while (!result.isDone() && !isWaiting(thread)) {
      LockSupport.parkNanos(100_000);
    }
    return new Call(thread, result, flag);
  }

  private static boolean isWaiting(Thread thread) {
    for (StackTraceElement frame : thread.getStackTrace()) {
      if (List.of("awaitTurn", "waitingGet").contains(frame.getMethodName())) {
        return true;
      }
    }
    return false;
  }
}
