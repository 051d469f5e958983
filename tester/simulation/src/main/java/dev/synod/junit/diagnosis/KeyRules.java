package dev.synod.junit.diagnosis;

import dev.synod.core.fault.FaultKind;
import dev.synod.junit.trace.Event;
import dev.synod.junit.trace.Trace;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Recognizes a thread that writes a Redis key which another has changed since it was read. */
record KeyRules(List<Trace.Line> lines) {

  Optional<Diagnosis> find() {
    for (int read = 0; read < lines.size(); read++) {
      if (lines.get(read).event() instanceof Event.Call call && !call.changed()) {
        String reader = lines.get(read).thread();
        int other = nextWrite(read, call, thread -> !thread.equals(reader));
        int own = nextWrite(read, call, reader::equals);
        if (other < own && own < lines.size()) {
          String story =
              "%s read a key before the change by %s, and then wrote that key."
                  .formatted(reader, lines.get(other).thread());
          return Diagnosis.found(FaultKind.STALE_KEY, story, read, other, own);
        }
      }
    }
    return Optional.empty();
  }

  private int nextWrite(int from, Event.Call read, Predicate<String> thread) {
    return IntStream.range(from, lines.size())
        .filter(at ->
            thread.test(lines.get(at).thread())
                && lines.get(at).event() instanceof Event.Call write
                && write.changed()
                && !Collections.disjoint(write.keys(), read.keys()))
        .findFirst()
        .orElse(lines.size());
  }
}
