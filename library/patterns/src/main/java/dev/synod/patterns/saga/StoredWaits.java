package dev.synod.patterns.saga;

import dev.synod.patterns.idempotency.RecordForm;
import dev.synod.patterns.idempotency.RecordForm.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part of a saga's {@link StoredTexts} that concerns its waits.
 *
 * @param current the wait that has begun and has a timer
 * @param received the names of the signals that the saga has merged into its data
 */
record StoredWaits(Optional<Waiting> current, List<String> received) {

  static final StoredWaits NONE = new StoredWaits(Optional.empty(), List.of());

  /** The room for the description of a payload, in characters. */
  private static final int MOST_FORM = 2_000;

  private static final String ABSENT = "-";
  private static final Pattern RECEIVED = Pattern.compile("received ([^ :]+)");
  private static final Pattern WAITING =
      Pattern.compile("waiting ([^ :]+) ([0-9a-f]+) (-|[0-9]{1,18}) ([^ :]*) end");

  /**
   * A wait that has begun.
   *
   * @param timer the random token of the only timer that can end this wait
   * @param form the payload of the signal; empty for a sleep, or if the description is too long
   */
  record Waiting(String step, String timer, Optional<Instant> deadline, Optional<RecordForm> form) {

    SagaWait visible(Optional<String> signal) {
      List<SignalField> fields =
          form.map(RecordForm::fields).orElse(List.of()).stream()
              .map(one -> new SignalField(one.name(), one.type(), one.choices(), one.required()))
              .toList();
      return new SagaWait(signal, deadline, fields);
    }
  }

  StoredWaits {
    received = List.copyOf(received);
  }

  /** Returns the bytes that the texts of a saga with this many waits can need. */
  static int room(int waits) {
    return waits == 0 ? 0 : 3 * MOST_FORM + 200 + 80 * waits;
  }

  StoredWaits with(Optional<Waiting> other) {
    return new StoredWaits(other, received);
  }

  StoredWaits receiving(String signal) {
    List<String> more = new ArrayList<>(received);
    more.add(signal);
    return new StoredWaits(current, more);
  }

  List<String> all() {
    List<String> all = new ArrayList<>();
    received.forEach(signal -> all.add("received " + signal));
    current.ifPresent(waiting -> all.add(stored(waiting)));
    return all;
  }

  private static String stored(Waiting waiting) {
    return String.join(
        " ",
        "waiting",
        waiting.step(),
        waiting.timer(),
        waiting.deadline().map(end -> Long.toString(end.toEpochMilli())).orElse(ABSENT),
        waiting.form().map(StoredWaits::stored).filter(s -> s.length() <= MOST_FORM).orElse(ABSENT),
        "end");
  }

  /** The separators cannot occur in Java identifiers. */
  private static String stored(RecordForm form) {
    return form.fields().stream()
        .map(field ->
            String.join(
                "=",
                field.name(),
                field.type(),
                field.required() ? "!" : "",
                String.join("|", field.choices())))
        .collect(Collectors.joining("&"));
  }

  /** Returns these waits with what a stored text says, or empty if it is another kind of text. */
  Optional<StoredWaits> read(String text) {
    Matcher signal = RECEIVED.matcher(text);
    Matcher waiting = WAITING.matcher(text);
    if (signal.matches()) {
      return Optional.of(receiving(signal.group(1)));
    }
    if (!waiting.matches()) {
      // An operator of an earlier release who cancels the saga cuts a long text short.
      return text.startsWith("waiting ") && !text.contains(":")
          ? Optional.of(this)
          : Optional.empty();
    }
    Optional<Instant> deadline =
        present(waiting.group(3)).map(millis -> Instant.ofEpochMilli(Long.parseLong(millis)));
    Optional<RecordForm> form = present(waiting.group(4)).map(StoredWaits::form);
    return Optional.of(
        with(Optional.of(new Waiting(waiting.group(1), waiting.group(2), deadline, form))));
  }

  private static Optional<String> present(String text) {
    return text.equals(ABSENT) ? Optional.empty() : Optional.of(text);
  }

  private static RecordForm form(String text) {
    List<Field> fields = new ArrayList<>();
    for (String field : split(text, "&")) {
      List<String> parts = split(field, "=");
      if (parts.size() != 4) {
        throw new IllegalArgumentException("invalid description of a field: " + field);
      }
      boolean required = !parts.get(2).isEmpty();
      fields.add(new Field(parts.get(0), parts.get(1), split(parts.get(3), "[|]"), required));
    }
    return new RecordForm(fields);
  }

  private static List<String> split(String text, String separator) {
    return text.isEmpty() ? List.of() : Arrays.asList(text.split(separator, -1));
  }
}
