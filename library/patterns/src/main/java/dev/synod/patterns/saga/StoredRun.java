package dev.synod.patterns.saga;

import dev.synod.patterns.work.UnsafeRequestException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a saga's {@link StoredTexts} that concerns the idempotency keys of its steps.
 *
 * @param id the run ID, if the saga was started in strict mode
 * @param since a time before which the current step has sent no request, if one is known
 * @param expired whether the saga is parked because a key of the current step may have expired
 * @param actions when the actions began, if that is known
 * @param renames the steps that a migration has renamed after they may have begun, oldest first
 * @param ambiguous the keys that a step has tried to use for two requests
 * @param requests what the attempts of a step have sent, if the saga has waited or was parked there
 */
record StoredRun(
    Optional<String> id,
    Optional<Instant> since,
    boolean expired,
    Optional<Actions> actions,
    List<Rename> renames,
    List<String> ambiguous,
    Optional<StoredRequests> requests) {

  /**
   * Bounds the age of the key that a compensation shares with its action.
   *
   * @param first the start of the saga
   * @param current a time before which the action of the current step has not begun
   */
  record Actions(Instant first, Instant current) {}

  record Rename(String from, String to) {}

  static final StoredRun NONE =
      new StoredRun(
          Optional.empty(),
          Optional.empty(),
          false,
          Optional.empty(),
          List.of(),
          List.of(),
          Optional.empty());

  /**
   * The version of the data that an entry with a run ID declares; a text has the actual version.
   * Earlier releases would send other keys. They leave a later version to other processes, but can
   * still list, signal and cancel the saga, which a new format would prevent.
   */
  static final int RESERVED_VERSION = Integer.MAX_VALUE;

  private static final Pattern ID = Pattern.compile("run ([0-9a-z]+) with version ([0-9]{1,10})");
  private static final Pattern SINCE = Pattern.compile("step since ([0-9]{1,18})( expired)?");
  private static final Pattern ACTIONS =
      Pattern.compile("actions since ([0-9]{1,18}) ([0-9]{1,18})");
  private static final Pattern RENAMED = Pattern.compile("renamed (\\S+) to (\\S+)");
  private static final Pattern AMBIGUOUS = Pattern.compile("ambiguous ([0-9a-f-]+)");

  StoredRun {
    renames = List.copyOf(renames);
    ambiguous = ambiguous.stream().distinct().toList();
  }

  StoredRun identifiedBy(Optional<String> other) {
    return new StoredRun(other, since, expired, actions, renames, ambiguous, requests);
  }

  /** Returns this run at a step that has sent nothing before the given time. */
  StoredRun startingAt(Optional<Instant> now) {
    Optional<Instant> start = now.map(time -> time.truncatedTo(ChronoUnit.MILLIS));
    Optional<Instant> first = actions.map(Actions::first).or(() -> since).or(() -> start);
    return new StoredRun(
        id, start, false, first.map(time -> new Actions(time, time)), renames, ambiguous, requests);
  }

  /** Returns this run with a closer bound for the first request of the current step. */
  StoredRun withSince(Optional<Instant> now) {
    Optional<Instant> start = now.map(time -> time.truncatedTo(ChronoUnit.MILLIS)).or(() -> since);
    return new StoredRun(id, start, expired, actions, renames, ambiguous, requests);
  }

  StoredRun with(Optional<StoredRequests> others) {
    return new StoredRun(id, since, expired, actions, renames, ambiguous, others);
  }

  /** Returns this run with a closer bound for the start of the current step's action. */
  StoredRun withActionSince(Optional<Instant> start) {
    Optional<Actions> closer =
        actions.map(known -> new Actions(known.first(), start.orElse(known.current())));
    return new StoredRun(id, since, expired, closer, renames, ambiguous, requests);
  }

  StoredRun renaming(String from, String to) {
    List<Rename> all = Stream.concat(renames.stream(), Stream.of(new Rename(from, to))).toList();
    return new StoredRun(id, since, expired, actions, all, ambiguous, requests);
  }

  /** Returns the name that a step had in its first attempt. */
  String originalName(String step) {
    String name = step;
    for (Rename rename : renames.reversed()) {
      name = rename.to().equals(name) ? rename.from() : name;
    }
    return name;
  }

  StoredRun stoppedBy(UnsafeRequestException unsafe) {
    Optional<String> key = unsafe.ambiguousKey();
    List<String> keys = Stream.concat(ambiguous.stream(), key.stream()).toList();
    return new StoredRun(id, since, expired || key.isEmpty(), actions, renames, keys, requests);
  }

  /** Returns the stored texts, for data of the given version. */
  List<String> all(int version) {
    List<String> all = new ArrayList<>();
    id.ifPresent(run -> all.add("run " + run + " with version " + version));
    since.ifPresent(
        time -> all.add("step since " + time.toEpochMilli() + (expired ? " expired" : "")));
    actions.ifPresent(times ->
        all.add(
            "actions since "
                + times.first().toEpochMilli()
                + " "
                + times.current().toEpochMilli()));
    renames.forEach(rename -> all.add("renamed " + rename.from() + " to " + rename.to()));
    ambiguous.forEach(key -> all.add("ambiguous " + key));
    requests.ifPresent(sent -> all.add(sent.text()));
    return all;
  }

  /** Returns this run with what a stored text says, or empty if it is another kind of text. */
  Optional<StoredRun> read(String text) {
    Matcher run = ID.matcher(text);
    Matcher time = SINCE.matcher(text);
    Matcher times = ACTIONS.matcher(text);
    Matcher renamed = RENAMED.matcher(text);
    Matcher key = AMBIGUOUS.matcher(text);
    if (run.matches()) {
      return Optional.of(identifiedBy(Optional.of(run.group(1))));
    }
    if (time.matches()) {
      Optional<Instant> start = Optional.of(instant(time.group(1)));
      return Optional.of(
          new StoredRun(id, start, time.group(2) != null, actions, renames, ambiguous, requests));
    }
    if (times.matches()) {
      Actions read = new Actions(instant(times.group(1)), instant(times.group(2)));
      return Optional.of(
          new StoredRun(id, since, expired, Optional.of(read), renames, ambiguous, requests));
    }
    if (renamed.matches()) {
      return Optional.of(renaming(renamed.group(1), renamed.group(2)));
    }
    if (!key.matches()) {
      return StoredRequests.read(text).map(sent -> with(Optional.of(sent)));
    }
    List<String> keys = Stream.concat(ambiguous.stream(), Stream.of(key.group(1))).toList();
    return Optional.of(new StoredRun(id, since, expired, actions, renames, keys, requests));
  }

  private static Instant instant(String epochMillis) {
    return Instant.ofEpochMilli(Long.parseLong(epochMillis));
  }

  /** Returns the version of the data of an entry that has these texts and declares this version. */
  static int actualVersion(List<String> texts, int declared) {
    return texts.stream()
        .map(ID::matcher)
        .filter(run -> declared == RESERVED_VERSION && run.matches())
        .map(run -> Integer.valueOf(run.group(2)))
        .findFirst()
        .orElse(declared);
  }
}
