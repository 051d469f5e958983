package dev.synod.patterns.saga;

import dev.synod.patterns.saga.Progress.Attempt;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts that are stored with a saga: the interventions of operators, and values for which
 * format 1 has no field. Interventions have a colon, and other texts do not.
 *
 * @param interventions the decisions of operators, oldest first
 * @param attempt of the current step
 * @param before the revision of the entry that an earlier saga with this id has left; 0 if none had
 *     the id
 * @param context the diagnostic context of the thread that started the saga
 * @param waits the current wait, and the signals received
 * @param run what the idempotency keys of the steps depend on
 */
record StoredTexts(
    List<String> interventions,
    Attempt attempt,
    long before,
    Map<String, String> context,
    StoredWaits waits,
    StoredRun run) {

  /** The room for the context, in characters of its stored form. */
  private static final int MOST_CONTEXT = 1_500;

  private static final Pattern CONTEXT = Pattern.compile("context ([^ :=]+)=([^ :=]*)");

  private static final Pattern ATTEMPT = Pattern.compile("attempt ([1-9][0-9]{0,8})( failed)?");
  private static final Pattern BEFORE = Pattern.compile("after revision ([1-9][0-9]{0,18})");

  private static final Pattern CRASHES = Pattern.compile("crashes ([1-9])");
  private static final String HANDED_OVER = "handed over";

  /** The texts of a new saga. */
  static final StoredTexts NONE =
      new StoredTexts(List.of(), Attempt.FIRST, 0, Map.of(), StoredWaits.NONE, StoredRun.NONE);

  StoredTexts {
    interventions = interventions.stream().map(Progress::cut).toList();
    context = Collections.unmodifiableMap(new LinkedHashMap<>(context));
  }

  /** Returns these texts for another attempt, which also ends the current wait. */
  StoredTexts with(Attempt other) {
    return new StoredTexts(
        interventions, other, before, context, waits.with(Optional.empty()), run);
  }

  StoredTexts with(StoredWaits others) {
    return new StoredTexts(interventions, attempt, before, context, others, run);
  }

  StoredTexts with(StoredRun other) {
    return new StoredTexts(interventions, attempt, before, context, waits, other);
  }

  StoredTexts following(long revision) {
    return new StoredTexts(interventions, attempt, revision, context, waits, run);
  }

  /**
   * Returns these texts with the entries of a context that fit. Earlier releases keep each entry as
   * if it were an intervention, so it must not be longer than one.
   */
  StoredTexts with(Map<String, String> captured) {
    Map<String, String> fitting = new LinkedHashMap<>();
    int left = MOST_CONTEXT;
    for (Map.Entry<String, String> entry : captured.entrySet()) {
      String text = stored(entry);
      if (!entry.getKey().isEmpty() && text.length() <= left && Progress.cut(text).equals(text)) {
        fitting.put(entry.getKey(), entry.getValue());
        left -= text.length();
      }
    }
    return new StoredTexts(interventions, attempt, before, fitting, waits, run);
  }

  private static String stored(Map.Entry<String, String> entry) {
    return "context %s=%s"
        .formatted(
            URLEncoder.encode(entry.getKey(), StandardCharsets.UTF_8),
            URLEncoder.encode(entry.getValue(), StandardCharsets.UTF_8));
  }

  StoredTexts after(String intervention) {
    List<String> more = new ArrayList<>(interventions);
    more.add(intervention);
    return new StoredTexts(more, attempt, before, context, waits, run);
  }

  /** Returns all texts in their stored form, for data of the given version. */
  List<String> all(int version) {
    List<String> all = new ArrayList<>(interventions);
    context.entrySet().forEach(entry -> all.add(stored(entry)));
    all.addAll(waits.all());
    all.addAll(run.all(version));
    if (before != 0) {
      all.add("after revision " + before);
    }
    if (!attempt.equals(Attempt.FIRST)) {
      all.add("attempt " + attempt.number() + (attempt.failed() ? " failed" : ""));
    }
    if (attempt.crashes() > 0) {
      all.add("crashes " + attempt.crashes());
    }
    if (attempt.handedOver()) {
      all.add(HANDED_OVER);
    }
    return all;
  }

  /** Parses the stored texts. Earlier versions may have added interventions after the others. */
  static StoredTexts of(List<String> all) {
    List<String> interventions = new ArrayList<>();
    Attempt attempt = Attempt.FIRST;
    long before = 0;
    Map<String, String> context = new LinkedHashMap<>();
    StoredWaits waits = StoredWaits.NONE;
    StoredRun run = StoredRun.NONE;
    for (String text : all) {
      Optional<StoredWaits> more = waits.read(text);
      Optional<StoredRun> ofRun = run.read(text);
      Matcher tried = ATTEMPT.matcher(text);
      Matcher reused = BEFORE.matcher(text);
      Matcher entry = CONTEXT.matcher(text);
      if (tried.matches()) {
        boolean failed = tried.group(2) != null;
        int number = Integer.parseInt(tried.group(1));
        // Earlier releases carry the count over to later steps.
        int crashes = Math.min(number, crashes(all));
        attempt = new Attempt(number, failed, failed && all.contains(HANDED_OVER), crashes);
      } else if (reused.matches()) {
        before = Long.parseLong(reused.group(1));
      } else if (entry.matches()) {
        context.put(
            URLDecoder.decode(entry.group(1), StandardCharsets.UTF_8),
            URLDecoder.decode(entry.group(2), StandardCharsets.UTF_8));
      } else if (more.isPresent()) {
        waits = more.get();
      } else if (ofRun.isPresent()) {
        run = ofRun.get();
      } else if (!text.equals(HANDED_OVER) && !CRASHES.matcher(text).matches()) {
        interventions.add(text);
      }
    }
    return new StoredTexts(interventions, attempt, before, context, waits, run);
  }

  private static int crashes(List<String> all) {
    return all.stream()
        .map(CRASHES::matcher)
        .filter(Matcher::matches)
        .mapToInt(count -> Integer.parseInt(count.group(1)))
        .findFirst()
        .orElse(0);
  }
}
