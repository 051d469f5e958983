package dev.synod.checker.format;

import dev.synod.core.history.Operation;
import dev.synod.core.history.Outcome;
import dev.synod.core.history.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notices that all numbers were written as numbers and read as texts, or the other way round, and
 * converts what was read.
 */
final class ResultTypes implements Sink {

  /** Integers of so many digits fit into 64 bits. */
  private static final int MOST_DIGITS = 18;

  /** What to do with results. */
  private enum Conversion {
    NONE,
    TO_NUMBERS,
    TO_TEXTS
  }

  private final Sink sink;
  private final Conversion conversion;
  private boolean wroteNumber;
  private boolean wroteDigits;
  private @Nullable Value readNumber;
  private @Nullable Value readDigits;

  ResultTypes(Sink sink) {
    this(sink, Conversion.NONE);
  }

  private ResultTypes(Sink sink, Conversion conversion) {
    this.sink = sink;
    this.conversion = conversion;
  }

  /** Whether results have another type than what was written, each time. */
  boolean differ() {
    return neededConversion() != Conversion.NONE;
  }

  private Conversion neededConversion() {
    if (wroteNumber && !wroteDigits && readDigits != null) {
      return Conversion.TO_NUMBERS;
    }
    return wroteDigits && !wroteNumber && readNumber != null
        ? Conversion.TO_TEXTS
        : Conversion.NONE;
  }

  /** A sink that converts the results of the same file. */
  Sink converting(Sink other) {
    return new ResultTypes(other, neededConversion());
  }

  /** Tells of a conversion. */
  void explain(Remarks remarks) {
    switch (neededConversion()) {
      case NONE -> {}
      case TO_NUMBERS ->
          remarks.add(
              "numbers were written, and texts such as %s were read: taken for numbers"
                  .formatted(readDigits));
      case TO_TEXTS ->
          remarks.add(
              "texts of digits were written, and numbers such as %s were read: taken for texts"
                  .formatted(readNumber));
    }
  }

  @Override
  public int size() {
    return sink.size();
  }

  @Override
  public int invoke(Exchange exchange) {
    write(exchange.operation());
    return sink.invoke(exchange);
  }

  @Override
  public void complete(int call, Exchange exchange, Outcome outcome, long instant) {
    sink.complete(call, exchange, converted(exchange.operation(), outcome), instant);
  }

  @Override
  public void transaction(
      int session, Operation.Transaction transaction, Outcome outcome, List<Position> at) {
    write(transaction);
    sink.transaction(session, transaction, converted(transaction, outcome), at);
  }

  private void write(Operation operation) {
    switch (operation) {
      case Operation.Read read -> {}
      case Operation.Write write -> write(write.value());
      case Operation.Append append -> write(append.value());
      case Operation.CompareAndSet cas -> {
        write(cas.expected());
        write(cas.update());
      }
      case Operation.Apply apply -> write(apply.argument());
      case Operation.Transaction(List<Operation> operations) -> operations.forEach(this::write);
    }
  }

  private void write(Value value) {
    switch (value) {
      case Value.Int number -> wroteNumber = true;
      case Value.Text text -> wroteDigits |= number(text.text()) != null;
      case Value.Sequence(List<Value> elements) -> elements.forEach(this::write);
      case Value.Nil nil -> {}
      case Value.Bool bool -> {}
    }
  }

  private Outcome converted(Operation operation, Outcome outcome) {
    if (!(outcome instanceof Outcome.Ok(Value result))) {
      return outcome;
    }
    Value converted = read(operation, result);
    return conversion == Conversion.NONE ? outcome : new Outcome.Ok(converted);
  }

  /** The result of an operation; that of a read in the type in which it was written. */
  private Value read(Operation operation, Value result) {
    return switch (operation) {
      case Operation.Read read -> read(result);
      case Operation.Apply apply when readDigits(result) -> read(result);
      case Operation.Transaction(List<Operation> operations)
          when result instanceof Value.Sequence(List<Value> results)
              && results.size() == operations.size() ->
          readAll(operations, results);
      default -> result;
    };
  }

  /** Other operations than reads may well return a number where they were given a text. */
  private static boolean readDigits(Value result) {
    return result instanceof Value.Text;
  }

  private Value readAll(List<Operation> operations, List<Value> results) {
    List<Value> converted = new ArrayList<>(results.size());
    for (int i = 0; i < results.size(); i++) {
      converted.add(read(operations.get(i), results.get(i)));
    }
    return new Value.Sequence(converted);
  }

  private Value read(Value found) {
    return switch (found) {
      case Value.Text text -> readText(text);
      case Value.Int number -> {
        readNumber = number;
        yield conversion == Conversion.TO_TEXTS ? Value.of(Long.toString(number.number())) : found;
      }
      case Value.Sequence(List<Value> elements) -> {
        if (conversion != Conversion.NONE) {
          yield new Value.Sequence(elements.stream().map(this::read).toList());
        }
        // All elements of a list have the same type.
        if (!elements.isEmpty()) {
          read(elements.getFirst());
        }
        yield found;
      }
      case Value.Nil nil -> found;
      case Value.Bool bool -> found;
    };
  }

  private Value readText(Value.Text text) {
    Long number = number(text.text());
    if (number != null) {
      readDigits = text;
    }
    return number != null && conversion == Conversion.TO_NUMBERS ? Value.of(number) : text;
  }

  /** The number that a text shows in its usual form; null if it is none. */
  static @Nullable Long number(String text) {
    int sign = text.startsWith("-") ? 1 : 0;
    int length = text.length() - sign;
    if (length < 1 || length > MOST_DIGITS || (text.charAt(sign) == '0' && text.length() > 1)) {
      return null;
    }
    for (int i = sign; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return null;
      }
    }
    return Long.parseLong(text);
  }
}
