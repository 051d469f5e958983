package dev.synod.checker.format;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An op map of Elle in one line, read from its bytes: a transaction on integers that is invoked or
 * has succeeded. One object serves all lines.
 */
final class ElleLine {

  static final long READ = 0;
  static final long WRITE = 1;
  static final long APPEND = 2;

  /** In place of the number of values, for one that is not in a list. */
  static final long SINGLE = -1;

  private static final int MOST_DIGITS = 18;
  private static final byte[] RECORD = bytes("#jepsen.history.Op");
  private static final byte[] PROCESS = bytes(":process ");
  private static final byte[] INVOKE = bytes(":type :invoke");
  private static final byte[] OK = bytes(":type :ok");
  private static final byte[] TXN = bytes(":f :txn");
  private static final byte[] VALUE = bytes(":value [");
  private static final byte[] INDEX = bytes(":index ");
  private static final byte[] TIME = bytes(":time ");
  private static final byte[] NIL = bytes("nil");
  private static final byte[][] KINDS = {bytes("[:r "), bytes("[:w "), bytes("[:append ")};

  private byte[] text = new byte[0];
  private int at;
  private long process;
  private Event.@Nullable Type type;

  /** Of each operation: its kind, its key, the number of its values or SINGLE, and the values. */
  private long[] numbers = new long[256];

  private int size;

  private static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }

  /**
   * Reads a line; false if it has any other form.
   *
   * @param end the index of its line feed
   */
  boolean read(byte[] bytes, int start, int end) {
    text = bytes;
    at = start;
    process = -1;
    type = null;
    size = -1;
    take(RECORD);
    if (text[at++] != '{') {
      return false;
    }
    while (skipBlanks() != '}') {
      if (!field() || !endsToken()) {
        return false;
      }
    }
    boolean whole = at + 1 == end || (at + 2 == end && text[at + 1] == '\r');
    return whole && process >= 0 && process <= Integer.MAX_VALUE && type != null && size > 0;
  }

  private boolean field() {
    if (process < 0 && take(PROCESS)) {
      process = number();
      return process >= 0;
    }
    if (type == null) {
      type = take(INVOKE) ? Event.Type.INVOKE : take(OK) ? Event.Type.OK : null;
      if (type != null) {
        return true;
      }
    }
    if (size < 0 && take(VALUE)) {
      size = 0;
      return untilBracket(true);
    }
    return take(TXN) || ((take(INDEX) || take(TIME)) && number() >= 0);
  }

  /** Reads operations or integers, and the bracket after them. */
  private boolean untilBracket(boolean operations) {
    while (skipBlanks() != ']') {
      if (!(operations ? operation() : add(number()))) {
        return false;
      }
    }
    at++;
    return true;
  }

  private boolean operation() {
    int kind = 0;
    while (kind < KINDS.length && !take(KINDS[kind])) {
      kind++;
    }
    if (kind == KINDS.length || !add(kind) || !add(number()) || text[at++] != ' ') {
      return false;
    }
    int count = size;
    add(0);
    if (kind == READ && text[at] == '[') {
      at++;
      if (!untilBracket(false)) {
        return false;
      }
      numbers[count] = size - count - 1L;
    } else if (kind != READ || !take(NIL)) {
      numbers[count] = SINGLE;
      if (!add(number())) {
        return false;
      }
    }
    return text[at++] == ']';
  }

  private boolean add(long number) {
    if (size == numbers.length) {
      numbers = Arrays.copyOf(numbers, 2 * size);
    }
    numbers[size++] = number;
    return number >= 0;
  }

  /** An integer from 0; -1 if there is none. */
  private long number() {
    int start = at;
    long number = 0;
    for (; text[at] >= '0' && text[at] <= '9'; at++) {
      number = 10 * number + text[at] - '0';
    }
    return at == start || at - start > MOST_DIGITS ? -1 : number;
  }

  /** No word has a line feed, so this stays within the line. */
  private boolean take(byte[] word) {
    for (int i = 0; i < word.length; i++) {
      if (text[at + i] != word[i]) {
        return false;
      }
    }
    at += word.length;
    return true;
  }

  private byte skipBlanks() {
    while (text[at] == ' ' || text[at] == ',') {
      at++;
    }
    return text[at];
  }

  private boolean endsToken() {
    return text[at] == ' ' || text[at] == ',' || text[at] == '}';
  }

  int process() {
    return (int) process;
  }

  boolean isInvocation() {
    return type == Event.Type.INVOKE;
  }

  long[] operations() {
    return Arrays.copyOf(numbers, size);
  }
}
