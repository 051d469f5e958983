package dev.synod.junit.diagnosis;

import static dev.synod.junit.diagnosis.Diagnosis.found;

import dev.synod.core.fault.Fact;
import dev.synod.core.fault.FaultKind;
import dev.synod.core.sql.SqlShape;
import dev.synod.junit.fault.Fault;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognizes the anomalies that need a crash, a failed operation or a repeated message. */
record FailureRules(List<Trace.Line> lines, List<Access> accesses) {

  private static final int NONE = -1;

  /** How outboxes and queues name the columns and states of finished work. */
  private static final Pattern DONE =
      Pattern.compile(
          "(?i)(?<![a-z]|not_)(complet|done|sent|processed|published|finished|delivered|succe)");

  private static final Pattern NOT_DONE = Pattern.compile("null|false|0");

  /** After these, the work may well have been done. */
  private static final List<Fault> INCONCLUSIVE =
      List.of(
          Fault.CRASH,
          Fault.COMMIT_RESPONSE_LOSS,
          Fault.CALL_RESPONSE_LOSS,
          Fault.DUPLICATE_DELIVERY);

  Optional<Diagnosis> find() {
    int fault =
        first(0, at -> event(at) instanceof Event.Injected one && one.fault() != Fault.PAUSE);
    if (fault == NONE) {
      return Optional.empty();
    }
    return repeatedMessage()
        .or(() -> repeatedEffect(fault))
        .or(() -> effectWithoutCommit(fault))
        .or(() -> cachedWithoutCommit(fault))
        .or(this::deadTask)
        .or(() -> lostMessage(fault))
        .or(() -> falseCompletion(fault))
        .or(() -> interruptedWork(fault))
        .or(this::exhaustedRetries)
        .map(this::withFacts);
  }

  /** Adds whether a listener is at fault, and the kind of effect that is lost or repeated. */
  private Diagnosis withFacts(Diagnosis found) {
    List<Fact> facts = new ArrayList<>();
    boolean repeated = found.cause().isRepetition();
    for (int at : found.lines()) {
      if (event(at) instanceof Event.Delivery) {
        facts.add(Fact.LISTENER);
      } else if (isCall(at)) {
        facts.add(isSend(at) ? Fact.MESSAGE : Fact.CALL);
      } else if (repeated && write(at).isPresent()) {
        facts.add(Fact.ROWS);
      }
    }
    if (found.anomaly() == FaultKind.DUAL_WRITE && facts.isEmpty()) {
      facts.add(Fact.MESSAGE);
    }
    return found.with(facts);
  }

  private boolean isSend(int at) {
    return event(at) instanceof Event.Call call && call.target() == Event.Target.BROKER;
  }

  /**
   * Returns whether only a caller's retry has stored the rows that belong to a call. A key on the
   * call would not help then, because a caller need not retry.
   */
  private boolean isCompletedByCaller(int call, int again) {
    return !thread(again).equals(thread(call))
        && first(
                again,
                at -> thread(at).equals(thread(again)) && event(at) instanceof Event.Response)
            != NONE
        && first(0, at -> thread(at).equals(thread(call)) && write(at).isPresent()) == NONE
        && first(0, at -> thread(at).equals(thread(again)) && write(at).isPresent()) != NONE;
  }

  /** A task that dies with no fault of its own may do so in the passing runs too. */
  private Optional<Diagnosis> deadTask() {
    for (int at = 0; at < lines.size(); at++) {
      if (event(at) instanceof Event.Died died && !died.work().isEmpty()) {
        String thread = thread(at);
        int fault =
            last(at, each -> thread(each).equals(thread) && event(each) instanceof Event.Injected);
        if (fault != NONE) {
          String story =
              "After the fault, %s threw %s and never ran again."
                  .formatted(died.work(), died.exception());
          return found(FaultKind.STOPPED_WORKER, story, fault, at);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> exhaustedRetries() {
    int outage =
        first(0, at -> event(at) instanceof Event.Injected one && one.fault() == Fault.OUTAGE);
    return outage == NONE
        ? Optional.empty()
        : found(
            FaultKind.EXHAUSTED_RETRIES, "A call of " + thread(outage) + " kept failing.", outage);
  }

  private Optional<Diagnosis> repeatedMessage() {
    for (int at = 0; at < lines.size(); at++) {
      int one = at;
      int again = first(one + 1, other -> event(other).equals(event(one)));
      if (event(one) instanceof Event.Delivery && again != NONE) {
        int effect = first(one, each -> each < again && isEffect(each, thread(one)));
        int repeated = first(again, each -> isEffect(each, thread(again)));
        if (effect != NONE && repeated != NONE) {
          String story = "A message was delivered twice, and took effect both times.";
          return found(FaultKind.CONSUMER_NOT_IDEMPOTENT, story, one, effect, again, repeated);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> repeatedEffect(int fault) {
    int effect = last(fault, at -> isEffect(at, thread(fault)));
    int again =
        effect == NONE
            ? NONE
            : first(
                fault,
                at -> {
                  // Another request that was under way all along is no retry.
                  boolean retries = thread(at).equals(thread(fault)) || startOf(thread(at)) > fault;
                  return retries && isEffect(at, thread(at)) && isSameEffect(effect, at);
                });
    boolean retried = again != NONE && (thread(again).equals(thread(fault)) || isCall(again));
    if (retried && isCompletedByCaller(effect, again)) {
      String story =
          thread(fault) + " changed another system, but committed no row about the change.";
      return effectWithoutCommit(fault).or(() -> found(FaultKind.DUAL_WRITE, story, effect, fault));
    }
    return retried
        ? found(
            FaultKind.UNSAFE_RETRY,
            "An operation of %s took effect, and was repeated after the failure."
                .formatted(thread(fault)),
            effect,
            fault,
            again)
        : Optional.empty();
  }

  private Optional<Diagnosis> effectWithoutCommit(int fault) {
    for (int at = 0; at < lines.size(); at++) {
      if (thread(at).equals(thread(fault))
          && isCall(at)
          && event(at) instanceof Event.Call call
          && isInFailedTransaction(at)) {
        boolean message = call.target() == Event.Target.BROKER;
        return found(
            message ? FaultKind.DUAL_WRITE : FaultKind.REMOTE_EFFECT,
            "%s %s, but its transaction did not commit."
                .formatted(thread(at), message ? "sent a message" : "changed another service"),
            at,
            fault);
      }
    }
    return Optional.empty();
  }

  /** A value that the transaction has only read is still valid after a rollback. */
  private Optional<Diagnosis> cachedWithoutCommit(int fault) {
    String thread = thread(fault);
    boolean writes =
        accesses.stream()
            .anyMatch(each -> each.thread().equals(thread) && each.changes() && !each.committed());
    int put =
        last(
            fault,
            at ->
                thread(at).equals(thread)
                    && event(at) instanceof Event.Call call
                    && call.target() == Event.Target.CACHE
                    && call.what().contains(".put")
                    && isInFailedTransaction(at));
    String story = thread + " cached a value, but its transaction did not commit.";
    return writes && put != NONE
        ? found(FaultKind.UNCOMMITTED_CACHE, story, put, fault)
        : Optional.empty();
  }

  private boolean isInFailedTransaction(int call) {
    return accesses.stream()
        .anyMatch(each ->
            each.thread().equals(thread(call))
                && !each.committed()
                && each.at() < call
                && each.end() > call);
  }

  private Optional<Diagnosis> lostMessage(int fault) {
    int delivery = last(fault, at -> event(at) instanceof Event.Delivery);
    boolean lost =
        delivery != NONE
            && first(fault, at -> event(at).equals(event(delivery))) == NONE
            && first(delivery, at -> isEffect(at, thread(fault))) == NONE
            && startOf(thread(fault)) >= startOf(thread(delivery));
    return lost
        ? found(
            FaultKind.EARLY_ACKNOWLEDGEMENT,
            "The work for a message failed, and the message was not delivered again.",
            delivery,
            fault)
        : Optional.empty();
  }

  /** The next effect of the thread whose operation has failed is to record a success. */
  private Optional<Diagnosis> falseCompletion(int fault) {
    String thread = thread(fault);
    int next = first(fault, at -> isEffect(at, thread));
    Optional<SqlShape> update = next == NONE ? Optional.empty() : write(next);
    return update
        .filter(shape ->
            event(fault) instanceof Event.Injected one && !INCONCLUSIVE.contains(one.fault()))
        .filter(FailureRules::marksAsDone)
        .flatMap(shape ->
            found(
                FaultKind.FALSE_COMPLETION,
                "An operation of %s failed, and it still marked a row of %s as done."
                    .formatted(thread, shape.table()),
                fault,
                next));
  }

  private static boolean marksAsDone(SqlShape update) {
    return update.assignments().values().stream()
            .noneMatch(value -> value.matches("(?is)'.*(fail|error).*"))
        && update.assignments().entrySet().stream()
            .anyMatch(set ->
                !NOT_DONE.matcher(set.getValue()).matches()
                    && !set.getValue().contains(set.getKey())
                    && DONE.matcher(set.getKey() + " " + set.getValue()).find());
  }

  private Optional<Diagnosis> interruptedWork(int fault) {
    String thread = thread(fault);
    int effect = last(fault, at -> isEffect(at, thread));
    if (effect == NONE) {
      effect = last(fault, at -> isEffect(at, thread(at)) && startOf(thread) > at);
    }
    if (effect == NONE) {
      return Optional.empty();
    }
    boolean unsent =
        IntStream.rangeClosed(fault - 1, fault + 1)
            .anyMatch(at ->
                at < lines.size()
                    && event(at) instanceof Event.Call call
                    && call.target() == Event.Target.BROKER
                    && !call.changed());
    if (unsent && !isCall(effect)) {
      String story = thread(effect) + " committed, but its message was not sent.";
      return found(FaultKind.DUAL_WRITE, story, effect, fault);
    }
    if (event(fault) instanceof Event.Injected one && one.fault() == Fault.COMMIT_RESPONSE_LOSS) {
      String story = "A commit of " + thread + " succeeded, but was reported as an error.";
      return found(FaultKind.AMBIGUOUS_COMMIT, story, effect, fault);
    }
    String story = thread(effect) + " did part of its work, but not the rest.";
    return found(FaultKind.PARTIAL_FAILURE, story, effect, fault);
  }

  private boolean isEffect(int at, String thread) {
    return thread(at).equals(thread) && (isCall(at) || write(at).isPresent());
  }

  private boolean isCall(int at) {
    return event(at) instanceof Event.Call call && call.changed() && call.target().hasEffects();
  }

  private Optional<SqlShape> write(int at) {
    return accesses.stream()
        .filter(each -> each.at() == at && each.changes() && each.committed())
        .map(Access::shape)
        .findFirst();
  }

  private boolean isSameEffect(int one, int other) {
    if (event(one) instanceof Event.Call first && event(other) instanceof Event.Call second) {
      return first.what().equals(second.what());
    }
    return write(one).isPresent()
        && write(one).map(FailureRules::target).equals(write(other).map(FailureRules::target));
  }

  /** A repeated insert usually has a new ID or timestamp. */
  private static List<Object> target(SqlShape write) {
    boolean insert = write.verb() == SqlShape.Verb.INSERT;
    return List.of(write.verb(), write.table(), insert ? List.of() : write.rows());
  }

  private int startOf(String thread) {
    return first(0, at -> thread(at).equals(thread));
  }

  private int first(int from, IntPredicate matches) {
    return IntStream.range(from, lines.size()).filter(matches).findFirst().orElse(NONE);
  }

  private int last(int before, IntPredicate matches) {
    return IntStream.range(0, before).filter(matches).max().orElse(NONE);
  }

  private Event event(int at) {
    return lines.get(at).event();
  }

  private String thread(int at) {
    return lines.get(at).thread();
  }
}
