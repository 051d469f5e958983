package dev.synod.spring.task;

import dev.synod.patterns.host.Host;
import java.time.Instant;
import java.util.Optional;

/**
 * Runs threads with the application's class loader. They would otherwise get the system class
 * loader, which cannot see the classes in an executable jar, a WAR file or a DevTools restart.
 */
record ApplicationHost(Host jvm, ClassLoader loader) implements Host {

  private Runnable withLoader(Runnable work) {
    return () -> {
      Thread.currentThread().setContextClassLoader(loader);
      work.run();
    };
  }

  @Override
  public Task start(String name, Runnable work) {
    return jvm.start(name, withLoader(work));
  }

  @Override
  public Task startWatch(String name, Runnable work) {
    return jvm.startWatch(name, withLoader(work));
  }

  @Override
  public Task startWorker(String name, Runnable work) {
    return jvm.startWorker(name, withLoader(work));
  }

  @Override
  public Task startDetached(String name, Runnable work) {
    return jvm.startDetached(name, withLoader(work));
  }

  @Override
  public void report(String what, Throwable failure) {
    jvm.report(what, failure);
  }

  @Override
  public Runnable startAt(String name, long instant, Runnable work) {
    return jvm.startAt(name, instant, withLoader(work));
  }

  @Override
  public long nanoTime() {
    return jvm.nanoTime();
  }

  @Override
  public Optional<Instant> timeOfDay() {
    return jvm.timeOfDay();
  }

  @Override
  public long randomLong() {
    return jvm.randomLong();
  }

  @Override
  public Signal signal() {
    return jvm.signal();
  }

  @Override
  public Task current() {
    return jvm.current();
  }

  @Override
  public void throwIfInterrupted() throws InterruptedException {
    jvm.throwIfInterrupted();
  }
}
