package dev.synod.patterns.observation;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drops what an observer throws, so that it cannot change what it observes. */
record QuietObserver(Observer observer) implements Observer {

  @Override
  public void happened(Event event) {
    try {
      observer.happened(event);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public void happened(TransactionEvent event) {
    try {
      observer.happened(event);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    try {
      observer.happened(event, failure);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public void happened(UnresolvedRequests event) {
    try {
      observer.happened(event);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public void happened(TaskEvent event) {
    try {
      observer.happened(event);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public void happened(SkippedOccurrences event) {
    try {
      observer.happened(event);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public Span beginTask(String queue, String id, int attempt) {
    return begun(() -> observer.beginTask(queue, id, attempt));
  }

  @Override
  public Span begin(Activity activity) {
    return begun(() -> observer.begin(activity));
  }

  private static Span begun(Supplier<Span> begin) {
    try {
      Span span = begin.get();
      return failure -> end(span, failure);
    } catch (RuntimeException dropped) {
      return failure -> {};
    }
  }

  private static void end(Span span, @Nullable Throwable failure) {
    try {
      span.end(failure);
    } catch (RuntimeException dropped) {
      // Exceptions of observers are dropped.
    }
  }

  @Override
  public Observer quiet() {
    return this;
  }
}
