package dev.synod.spring.store;

import dev.synod.patterns.observation.Activity;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.SkippedOccurrences;
import dev.synod.patterns.observation.TaskEvent;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.observation.UnresolvedRequests;
import java.util.List;
import java.util.function.Function;

/** Passes events to several observers. An exception of one does not affect the others. */
record Observers(List<Observer> all) implements Observer {

  Observers {
    all = all.stream().map(Observer::quiet).toList();
  }

  @Override
  public void happened(Event event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public void happened(TransactionEvent event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public void happened(SkippedOccurrences event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public void happened(UnresolvedRequests event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    all.forEach(observer -> observer.happened(event, failure));
  }

  @Override
  public void happened(TaskEvent event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public Span beginTask(String queue, String id, int attempt) {
    return beginAll(observer -> observer.beginTask(queue, id, attempt));
  }

  @Override
  public Span begin(Activity activity) {
    return beginAll(observer -> observer.begin(activity));
  }

  private Span beginAll(Function<Observer, Span> begin) {
    List<Span> spans = all.stream().map(begin).toList();
    return failure -> spans.reversed().forEach(span -> span.end(failure));
  }
}
