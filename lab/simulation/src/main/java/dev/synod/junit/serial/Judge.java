package dev.synod.junit.serial;

import dev.synod.junit.fault.Fault;
import dev.synod.junit.outcome.Difference;
import dev.synod.junit.outcome.Effect;
import dev.synod.junit.outcome.Matching;
import dev.synod.junit.outcome.Outcome;
import dev.synod.junit.outcome.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Looks for a serial order that equals a run, and otherwise rates the difference. */
final class Judge {

  private static final Pattern DEAD_LETTERS =
      Pattern.compile("(?i)(^|[^a-z])(dlt|dlq|dlx|dead.?letters?)($|[^a-z])");

  private final Observation run;
  private final Function<List<String>, References.Reference> references;

  /** The orders that were compared, beginning with those that leave out the least. */
  private final List<Candidate> candidates = new ArrayList<>();

  Judge(Observation run, Function<List<String>, References.Reference> references) {
    this.run = run;
    this.references = references;
  }

  Verdict verdict() {
    List<List<String>> orders = Orders.candidates(run, this::mayBeAbsent, any -> false);
    candidates.addAll(compareUntilEqual(orders));
    if (candidates.isEmpty()) {
      return new Verdict.Undecided();
    }
    Candidate nearest = candidates.getLast();
    Optional<Deviation> found;
    if (nearest.differences().isEmpty()) {
      found = deadlock(nearest).or(this::uncleanFailure).or(() -> absence(nearest));
    } else if (orders.size() > Orders.MOST_CANDIDATES || isUndecided(candidates)) {
      return new Verdict.Undecided();
    } else if (candidates.stream().anyMatch(each -> each.ofData().isEmpty())) {
      Deviation ofResponses = new ResponseRules(run, candidates).rate();
      found = Optional.of(ofResponses.isViolation() ? ofResponses : orDeadlock(ofResponses));
    } else {
      found = Optional.of(doubtAboutData().map(this::orDeadlock).orElseGet(this::violationOfData));
    }
    return found
        .map(this::unlessOfEngine)
        .map(this::unlessUnordered)
        .<Verdict>map(Verdict.Deviates::new)
        .orElseGet(Verdict.Serial::new);
  }

  /** A run in which H2 has broken what the application declares may be impossible elsewhere. */
  private Deviation unlessOfEngine(Deviation found) {
    Optional<String> orphaned =
        Orphans.table(run.outcome(), candidates.stream().map(Candidate::outcome).toList());
    if (orphaned.isPresent()) {
      List<Difference> orphansFirst =
          nearest().differences().stream()
              .sorted(Comparator.comparing(each -> !each.subject().equals(orphaned.get())))
              .toList();
      return nearest().as(Symptom.ORPHAN, orphaned.get(), orphansFirst);
    }
    boolean ofLocks = found.symptom() == Symptom.DEADLOCK || found.symptom() == Symptom.ERROR;
    return run.wasWeaklyIsolated() && !ofLocks ? found.as(Symptom.WEAK_ISOLATION) : found;
  }

  /** Work that takes no turn may explain a difference, so the code is not the one to be blamed. */
  private Deviation unlessUnordered(Deviation found) {
    boolean unordered =
        run.hadUnorderedWork()
            || candidates.stream().anyMatch(each -> each.sample().hadUnorderedWork());
    return unordered && found.isViolation() && found.symptom() != Symptom.DEADLOCK
        ? found.as(Symptom.UNORDERED_WORK)
        : found;
  }

  /** Whether it left nothing shows in the comparison with an order that leaves it out. */
  private boolean mayBeAbsent(ObservedOperation operation) {
    return operation.metFault() || (operation.wasDeclined() && run.wasDisturbed(operation));
  }

  private List<Candidate> compareUntilEqual(List<List<String>> orders) {
    List<Candidate> compared = new ArrayList<>();
    for (List<String> order : orders) {
      References.Reference reference = references.apply(order);
      if (!reference.samples().isEmpty()) {
        List<String> absent = run.names().stream().filter(name -> !order.contains(name)).toList();
        List<Difference> differences =
            Matching.differences(run.outcome(), reference.outcomes(), run.terms().exclusions());
        compared.add(new Candidate(order, absent, reference, differences));
        if (differences.isEmpty()) {
          break;
        }
      }
    }
    return compared;
  }

  private static boolean isUndecided(List<Candidate> compared) {
    return compared.stream()
        .flatMap(each -> each.differences().stream())
        .anyMatch(each -> each.kind() == Difference.Kind.UNDECIDED);
  }

  private Deviation orDeadlock(Deviation doubt) {
    return deadlock(candidates.getFirst()).orElse(doubt);
  }

  /** Either request can be the victim, so the subject does not name it. */
  private Optional<Deviation> deadlock(Candidate nearest) {
    return run.operations().stream()
        .filter(each -> each.deadlocked && !each.metFault())
        .findFirst()
        .map(victim -> nearest.as(Symptom.DEADLOCK, "database", resultOf(victim)));
  }

  /** Rates the requests that the equal order leaves out. */
  private Optional<Deviation> absence(Candidate equal) {
    List<ObservedOperation> attempts = run.attempts().stream().flatMap(List::stream).toList();
    for (String name : equal.absent()) {
      ObservedOperation request = run.named(name);
      ObservedOperation.Ending ending = Objects.requireNonNull(request.ending);
      List<Reply> serial = candidates.stream().flatMap(each -> each.reply(name).stream()).toList();
      if (request.metFault()) {
        if (!request.wasDeclined()
            && !attempts.contains(request)
            && serial.contains(ending.reply())
            && candidates.stream().anyMatch(each -> each.writesIn(name))) {
          return Optional.of(
              equal.as(Symptom.NO_EFFECT, name, candidates.getFirst().differences()));
        }
      } else if (request.failed()
          && run.faults().isEmpty()
          && serial.stream().noneMatch(Reply::failed)) {
        return Optional.of(equal.as(Symptom.ERROR, name, resultOf(request)));
      } else if (run.faults().isEmpty() && isSuccessfulRead(name)) {
        return Optional.of(equal.as(Symptom.REJECTED_READ, name, resultOf(request)));
      }
    }
    return Optional.empty();
  }

  /** A read leaves nothing in any case, so its rejection is all that shows a half-done write. */
  private boolean isSuccessfulRead(String name) {
    List<Candidate> with = candidates.stream().filter(each -> each.order().contains(name)).toList();
    return !with.isEmpty()
        && with.stream()
            .noneMatch(each -> each.writesIn(name) || each.sample().named(name).wasDeclined());
  }

  private List<Difference> resultOf(ObservedOperation request) {
    String serial =
        candidates.stream()
            .flatMap(each -> each.reply(request.name).stream())
            .map(Reply::summary)
            .findFirst()
            .orElse(Difference.ABSENT);
    ObservedOperation.Ending ending = Objects.requireNonNull(request.ending);
    boolean saysNo = request.succeeded() && request.wasDeclined();
    String observed = saysNo ? String.valueOf(ending.result()) : ending.reply().summary();
    return List.of(
        new Difference(
            Difference.Part.RESPONSE,
            Difference.Kind.CHANGED,
            request.name,
            "",
            List.of(new Difference.Column("result", observed, serial))));
  }

  /** Compares the run with the orders without its failed requests, if the test asks for that. */
  private Optional<Deviation> uncleanFailure() {
    if (!run.terms().cleanFailures()) {
      return Optional.empty();
    }
    Predicate<ObservedOperation> unsuccessful =
        each -> each.ending != null && !each.succeeded() && !each.metFault();
    Optional<Candidate> leftByBroken = leftBy(unsuccessful.and(ObservedOperation::brokeOff));
    if (leftByBroken.isPresent()) {
      Candidate without = leftByBroken.get();
      boolean marked = Unfinished.isMarked(run.outcome(), List.of(without.outcome()));
      Symptom ofRows = marked ? Symptom.PENDING : Symptom.UNCLEAN_FAILURE;
      // The call that a partner declined is an effect of the request that fails because of it.
      boolean onlyEffects = without.of(Difference.Part.ROW).isEmpty();
      return Optional.of(without.as(onlyEffects ? Symptom.UNCLEAN_REJECTION : ofRows));
    }
    return leftBy(unsuccessful).map(without -> without.as(Symptom.UNCLEAN_REJECTION));
  }

  private Optional<Candidate> leftBy(Predicate<ObservedOperation> requests) {
    if (run.operations().stream().noneMatch(requests)) {
      return Optional.empty();
    }
    List<Candidate> without =
        compareUntilEqual(Orders.candidates(run, this::mayBeAbsent, requests));
    return without.stream()
        .min(Candidate.NEAREST)
        .filter(nearest -> !nearest.ofData().isEmpty() && !isUndecided(without));
  }

  private Optional<Deviation> doubtAboutData() {
    Optional<Deviation> doubt = silentRefusal().or(this::deadLetter).or(this::onlyLabels);
    return run.hasFailures() ? doubt.or(this::onlyMail).or(this::pending) : doubt;
  }

  /** A result such as a status "BUSY" is a refusal, but only its novelty shows that. */
  private Optional<Deviation> silentRefusal() {
    Predicate<ObservedOperation> novel =
        each ->
            each.succeeded()
                && !mayBeAbsent(each)
                && run.wasDisturbed(each)
                && candidates.stream()
                    .filter(other -> other.order().contains(each.name))
                    .noneMatch(other -> other.ofResponse(each.name).isEmpty());
    return run.operations().stream()
        .filter(novel)
        .filter(request ->
            compareUntilEqual(Orders.candidates(run, this::mayBeAbsent, request::equals)).stream()
                .anyMatch(without -> without.differences().isEmpty()))
        .findFirst()
        .map(request -> nearest().as(Symptom.NO_EFFECT, request.name, nearest().differences()));
  }

  private Optional<Deviation> onlyLabels() {
    return candidates.stream()
        .filter(each -> Labels.areAllThatDiffers(run.outcome(), each))
        .min(Candidate.NEAREST)
        .map(order -> order.as(Symptom.LABELS));
  }

  private Optional<Deviation> deadLetter() {
    Predicate<Effect> dead =
        each -> each.kind() == Effect.Kind.MESSAGE && DEAD_LETTERS.matcher(each.target()).find();
    if (run.outcome().effects().stream().noneMatch(dead)) {
      return Optional.empty();
    }
    Predicate<ObservedOperation> optional = each -> each.isMessage() || mayBeAbsent(each);
    return equalApartFrom(dead, compareUntilEqual(Orders.candidates(run, optional, any -> false)))
        .map(order -> order.as(Symptom.DEAD_LETTER));
  }

  /** A consumer can tell that a message is a duplicate, but not whether a mail went out. */
  private Optional<Deviation> onlyMail() {
    boolean onlyDuplicates =
        Set.of(Fault.PAUSE, Fault.DUPLICATE_DELIVERY).containsAll(run.faults());
    return onlyDuplicates
        ? Optional.empty()
        : equalApartFrom(effect -> effect.kind() == Effect.Kind.MAIL, candidates)
            .map(order -> order.as(Symptom.MAIL));
  }

  private Optional<Candidate> equalApartFrom(Predicate<Effect> ignored, List<Candidate> orders) {
    Function<Outcome, Outcome> rest =
        all ->
            new Outcome(
                all.before(),
                all.after(),
                Map.of(),
                all.effects().stream().filter(ignored.negate()).toList(),
                all.numbers());
    return orders.stream()
        .filter(each -> !each.differences().isEmpty() && each.of(Difference.Part.ROW).isEmpty())
        .filter(each ->
            Matching.differences(
                    rest.apply(run.outcome()),
                    each.reference().outcomes().stream().map(rest).toList(),
                    run.terms().exclusions())
                .isEmpty())
        .findFirst();
  }

  /**
   * A mark does not excuse a repeated effect. Nor does it excuse a lost message if the listener of
   * that message is what would have removed the mark.
   */
  private Optional<Deviation> pending() {
    int longest = candidates.getFirst().order().size();
    List<Candidate> whole = candidates.stream().filter(c -> c.order().size() == longest).toList();
    Candidate nearest = whole.stream().min(Candidate.NEAREST).orElseThrow();
    boolean marked =
        Unfinished.isMarked(run.outcome(), whole.stream().map(Candidate::outcome).toList());
    List<Effect> serial = nearest.outcome().effects();
    List<Effect> observed = run.outcome().effects();
    boolean repeated =
        serial.stream()
            .filter(each -> !each.repeatable() && each.kind() != Effect.Kind.MAIL)
            .anyMatch(each -> countLike(each, observed) > countLike(each, serial));
    boolean lost =
        nearest.sample().hadAsyncWork() && !run.consumed().containsAll(nearest.sample().consumed());
    return marked && !repeated && !lost
        ? Optional.of(nearest.as(Symptom.PENDING))
        : Optional.empty();
  }

  private static long countLike(Effect effect, List<Effect> effects) {
    return effects.stream().filter(each -> each.target().equals(effect.target())).count();
  }

  private Deviation violationOfData() {
    Candidate nearest = nearest();
    if (!run.attempts().isEmpty()) {
      return nearest.as(Symptom.REPEATED_REQUEST);
    }
    if (run.hasFailures()) {
      boolean ofMessage =
          run.faults().contains(Fault.DUPLICATE_DELIVERY)
              || (run.operations().stream().anyMatch(ObservedOperation::isMessage)
                  && run.operations().stream().noneMatch(ObservedOperation::metFault));
      return nearest.as(ofMessage ? Symptom.MESSAGE : Symptom.PARTIAL_RESULT);
    }
    return nearest.as(nearest.of(Difference.Part.ROW).isEmpty() ? Symptom.EFFECTS : Symptom.ROWS);
  }

  private Candidate nearest() {
    return candidates.stream().min(Candidate.NEAREST).orElseThrow();
  }
}
