package dev.synod.patterns.saga;

import dev.synod.patterns.saga.Progress.Attempt;
import java.util.ArrayList;
import java.util.List;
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
 */
record StoredTexts(List<String> interventions, Attempt attempt, long before) {

  private static final Pattern ATTEMPT = Pattern.compile("attempt ([1-9][0-9]{0,8})( failed)?");
  private static final Pattern BEFORE = Pattern.compile("after revision ([1-9][0-9]{0,18})");

  /** The texts of a new saga. */
  static final StoredTexts NONE = new StoredTexts(List.of(), Attempt.FIRST, 0);

  StoredTexts {
    interventions = interventions.stream().map(Progress::cut).toList();
  }

  StoredTexts with(Attempt other) {
    return new StoredTexts(interventions, other, before);
  }

  StoredTexts following(long revision) {
    return new StoredTexts(interventions, attempt, revision);
  }

  StoredTexts after(String intervention) {
    List<String> more = new ArrayList<>(interventions);
    more.add(intervention);
    return new StoredTexts(more, attempt, before);
  }

  /** Returns all texts in their stored form. */
  List<String> all() {
    List<String> all = new ArrayList<>(interventions);
    if (before != 0) {
      all.add("after revision " + before);
    }
    if (!attempt.equals(Attempt.FIRST)) {
      all.add("attempt " + attempt.number() + (attempt.failed() ? " failed" : ""));
    }
    return all;
  }

  /** Parses the stored texts. Earlier versions may have added interventions after the others. */
  static StoredTexts of(List<String> all) {
    List<String> interventions = new ArrayList<>();
    Attempt attempt = Attempt.FIRST;
    long before = 0;
    for (String text : all) {
      Matcher tried = ATTEMPT.matcher(text);
      Matcher reused = BEFORE.matcher(text);
      if (tried.matches()) {
        attempt = new Attempt(Integer.parseInt(tried.group(1)), tried.group(2) != null);
      } else if (reused.matches()) {
        before = Long.parseLong(reused.group(1));
      } else {
        interventions.add(text);
      }
    }
    return new StoredTexts(interventions, attempt, before);
  }
}
