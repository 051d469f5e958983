package dev.synod.spring.store;

import dev.synod.patterns.observation.Activity;
import dev.synod.patterns.observation.Event;
import dev.synod.patterns.observation.Observer;
import dev.synod.patterns.observation.TransactionEvent;
import dev.synod.patterns.observation.UnresolvedRequests;
import java.util.List;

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
  public void happened(UnresolvedRequests event) {
    all.forEach(observer -> observer.happened(event));
  }

  @Override
  public void happened(TransactionEvent.StepFailed event, Throwable failure) {
    all.forEach(observer -> observer.happened(event, failure));
  }

  @Override
  public Span begin(Activity activity) {
    List<Span> spans = all.stream().map(observer -> observer.begin(activity)).toList();
    return failure -> spans.reversed().forEach(span -> span.end(failure));
  }
}
