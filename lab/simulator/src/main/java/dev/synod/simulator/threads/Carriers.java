package dev.synod.simulator.threads;

import java.util.concurrent.locks.LockSupport;

/** The JVM threads that execute simulated ones, and the operations that really affect them. */
public interface Carriers {

  /** Virtual threads, which switch fastest. */
  Carriers VIRTUAL =
      new Carriers() {
        @Override
        public Thread.Builder builder() {
          return Thread.ofVirtual();
        }

        @Override
        public void start(Thread thread) {
          thread.start();
        }

        @Override
        public void unpark(Thread thread) {
          LockSupport.unpark(thread);
        }

        @Override
        public void interrupt(Thread thread) {
          thread.interrupt();
        }
      };

  /** Returns a builder for one thread. */
  Thread.Builder builder();

  /** Starts a thread. */
  void start(Thread thread);

  /** Unparks a thread. */
  void unpark(Thread thread);

  /** Sets the interrupt status of a thread. */
  void interrupt(Thread thread);

  /** Is called when all threads wait and no event is pending, before any thread is unwound. */
  default void beforeDeadlock() {}
}
