package dev.synod.cli.transaction;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.patterns.saga.SagaOperator;
import dev.synod.patterns.saga.SagaOperator.Case;
import dev.synod.patterns.saga.SagaWait;
import dev.synod.patterns.saga.SignalField;
import dev.synod.patterns.saga.SignalResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A signal from the command line.
 *
 * @param name required although a saga waits for only one signal, because the saga may have moved
 *     on to another wait since the operator listed it
 * @param fields the values of {@code --field}
 */
record SagaSignal(String name, List<String> fields) {

  private static final String CHANGED = "has changed since it was read";

  /** Sends the signal, or throws {@link BadInputException} with the reason why it was not sent. */
  void send(SagaOperator operator, Case saga, String who) throws InterruptedException {
    SagaWait wait =
        operator
            .waitOf(saga)
            .filter(found -> found.signal().equals(Optional.of(name)))
            .orElseThrow(() ->
                notSent(
                    saga, "is not waiting for signal '%s' (%s)".formatted(name, saga.reason())));
    SignalResult result;
    try {
      result = operator.signal(saga, values(), who).orElseThrow(() -> notSent(saga, CHANGED));
    } catch (IllegalArgumentException invalid) {
      throw new BadInputException(
          "saga signal: %s. Fields of '%s': %s"
              .formatted(invalid.getMessage(), name, describe(wait.fields())));
    }
    switch (result) {
      case ACCEPTED -> {}
      case DUPLICATE -> throw notSent(saga, "already has this signal");
      case TOO_LATE -> throw notSent(saga, "is no longer waiting");
    }
  }

  private Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    for (String field : fields) {
      String[] parts = field.split("=", 2);
      if (parts.length < 2 || values.put(parts[0], parts[1]) != null) {
        throw new IllegalArgumentException(
            "--field: found \"%s\", expected NAME=VALUE, once for each name".formatted(field));
      }
    }
    return values;
  }

  private static String describe(List<SignalField> expected) {
    return expected.isEmpty()
        ? "none"
        : expected.stream().map(SagaSignal::describe).collect(Collectors.joining(", "));
  }

  private static String describe(SignalField field) {
    String type = field.choices().isEmpty() ? field.type() : String.join("|", field.choices());
    return "%s (%s%s)".formatted(field.name(), type, field.required() ? "" : ", optional");
  }

  private static BadInputException notSent(Case saga, String why) {
    return new BadInputException(
        "saga signal: \"%s\" %s. The signal was not sent.".formatted(saga.key(), why));
  }
}
