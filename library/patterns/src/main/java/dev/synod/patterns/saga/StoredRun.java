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
 * @param since a time before which no attempt of the current step has begun, if one is known
 * @param expired whether the saga is parked because a key of the current step may have expired
 * @param ambiguous the keys that a step has tried to use for two requests
 */
record StoredRun(
    Optional<String> id, Optional<Instant> since, boolean expired, List<String> ambiguous) {

  static final StoredRun NONE = new StoredRun(Optional.empty(), Optional.empty(), false, List.of());

  /**
   * The version of the data that an entry with a run ID declares; a text has the actual version.
   * Earlier releases would send other keys. They leave a later version to other processes, but can
   * still list, signal and cancel the saga, which a new format would prevent.
   */
  static final int RESERVED_VERSION = Integer.MAX_VALUE;

  private static final Pattern ID = Pattern.compile("run ([0-9a-z]+) with version ([0-9]{1,10})");
  private static final Pattern SINCE = Pattern.compile("step since ([0-9]{1,18})( expired)?");
  private static final Pattern AMBIGUOUS = Pattern.compile("ambiguous ([0-9a-f-]+)");

  StoredRun {
    ambiguous = ambiguous.stream().distinct().toList();
  }

  StoredRun identifiedBy(Optional<String> other) {
    return new StoredRun(other, since, expired, ambiguous);
  }

  /** Returns this run at a step that has sent nothing before the given time. */
  StoredRun startingAt(Optional<Instant> now) {
    return new StoredRun(
        id, now.map(time -> time.truncatedTo(ChronoUnit.MILLIS)), false, ambiguous);
  }

  StoredRun stoppedBy(UnsafeRequestException unsafe) {
    Optional<String> key = unsafe.ambiguousKey();
    List<String> keys = Stream.concat(ambiguous.stream(), key.stream()).toList();
    return new StoredRun(id, since, expired || key.isEmpty(), keys);
  }

  /** Returns the stored texts, for data of the given version. */
  List<String> all(int version) {
    List<String> all = new ArrayList<>();
    id.ifPresent(run -> all.add("run " + run + " with version " + version));
    since.ifPresent(
        time -> all.add("step since " + time.toEpochMilli() + (expired ? " expired" : "")));
    ambiguous.forEach(key -> all.add("ambiguous " + key));
    return all;
  }

  /** Returns this run with what a stored text says, or empty if it is another kind of text. */
  Optional<StoredRun> read(String text) {
    Matcher run = ID.matcher(text);
    Matcher time = SINCE.matcher(text);
    Matcher key = AMBIGUOUS.matcher(text);
    if (run.matches()) {
      return Optional.of(identifiedBy(Optional.of(run.group(1))));
    }
    if (time.matches()) {
      Instant start = Instant.ofEpochMilli(Long.parseLong(time.group(1)));
      return Optional.of(new StoredRun(id, Optional.of(start), time.group(2) != null, ambiguous));
    }
    if (!key.matches()) {
      return Optional.empty();
    }
    List<String> keys = Stream.concat(ambiguous.stream(), Stream.of(key.group(1))).toList();
    return Optional.of(new StoredRun(id, since, expired, keys));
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
