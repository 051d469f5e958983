package dev.synod.junit.diagnosis;

import static dev.synod.junit.diagnosis.Diagnosis.found;

import dev.synod.core.fault.FaultKind;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Recognizes objects and thread-local values that threads share by mistake. Their events outlast
 * the shrinking of a run only if the failure needs them, so these rules come first.
 */
record SharingRules(List<Trace.Line> lines) {

  Optional<Diagnosis> find() {
    return dataRace().or(this::leak);
  }

  private Optional<Diagnosis> dataRace() {
    List<Integer> uses =
        IntStream.range(0, lines.size())
            .filter(at -> lines.get(at).event() instanceof Event.SharedUse)
            .boxed()
            .toList();
    return uses.size() < 2
        ? Optional.empty()
        : found(
            FaultKind.DATA_RACE,
            "Nothing keeps the two calls apart.",
            uses.getFirst(),
            uses.getLast());
  }

  /** Inherited state can be harmless and still outlast shrinking, so this rule comes last. */
  Optional<Diagnosis> sessionLeak() {
    for (int at = lines.size() - 1; at >= 0; at--) {
      if (lines.get(at).event() instanceof Event.Inherited left) {
        return found(
            FaultKind.SESSION_LEAK,
            "%s got the connection on which %s had run `%s`."
                .formatted(lines.get(at).thread(), left.thread(), left.statement()),
            at);
      }
    }
    return Optional.empty();
  }

  /** A request may also read values that are kept on purpose, so all of them are named. */
  private Optional<Diagnosis> leak() {
    StringBuilder story = new StringBuilder();
    List<Integer> marked = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      if (lines.get(at).event() instanceof Event.Leak leak) {
        marked.add(at);
        story.append(
            " %s ran on a reused thread, and read the value %s that %s had left in %s (set at %s)."
                .formatted(
                    lines.get(at).thread(),
                    leak.value(),
                    leak.request(),
                    leak.variable(),
                    leak.place()));
      }
    }
    return marked.isEmpty()
        ? Optional.empty()
        : Optional.of(new Diagnosis(FaultKind.THREAD_LOCAL_LEAK, story.toString().strip(), marked));
  }
}
