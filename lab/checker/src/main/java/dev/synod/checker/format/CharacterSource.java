package dev.synod.checker.format;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** The characters of a file, or of one line of it, with their places. */
final class CharacterSource {

  /** No more characters. */
  static final int END = -1;

  private static final int TOKENS_KNOWN = 256;

  /** Integers of so many digits fit into 64 bits. */
  private static final int MOST_DIGITS = 18;

  private final String file;
  private final @Nullable Utf8 rest;

  /** A cache of recent tokens, since most tokens repeat. */
  private final @Nullable String[] known;

  private char[] buffer;
  private int index;
  private int limit;
  private long line;
  private int column;
  private long number;

  private CharacterSource(
      String file, @Nullable Utf8 rest, char[] buffer, int limit, Position start) {
    this.file = file;
    this.rest = rest;
    this.known = new String[rest == null ? 1 : TOKENS_KNOWN];
    this.buffer = buffer;
    this.limit = limit;
    this.line = start.line();
    this.column = start.column();
  }

  /** For each character of ASCII whether it is a part of a token: no separator or white space. */
  static boolean[] parts(String separators) {
    boolean[] parts = new boolean[128];
    for (char character = 0; character < parts.length; character++) {
      parts[character] = !Character.isWhitespace(character) && separators.indexOf(character) < 0;
    }
    return parts;
  }

  /** A whole file; lines may be as long as they like. */
  static CharacterSource ofFile(String file, InputStream in) {
    return new CharacterSource(file, new Utf8(in), new char[1 << 12], 0, new Position(1, 1));
  }

  /** The line that was read last, from this index on. */
  static CharacterSource ofLine(Lines lines, String line, int index) {
    String text = line.substring(index);
    Position start = lines.position(index);
    return new CharacterSource(lines.file(), null, text.toCharArray(), text.length(), start);
  }

  /** The next character, {@link #END} at the end; it stays the next. */
  int peek() throws IOException {
    return index < limit ? buffer[index] : peek(0);
  }

  /** The character this many places after the next one, {@link #END} if there is none. */
  int peek(int ahead) throws IOException {
    while (index + ahead >= limit) {
      if (!fill()) {
        return END;
      }
    }
    return buffer[index + ahead];
  }

  private boolean fill() throws IOException {
    if (rest == null) {
      return false;
    }
    int unread = limit - index;
    System.arraycopy(buffer, index, buffer, 0, unread);
    index = 0;
    limit = unread;
    int read = rest.read(buffer, limit);
    if (read == Utf8.MALFORMED) {
      if (unread > 0) {
        return false;
      }
      throw error(position(), "bytes that are not UTF-8", "UTF-8 text");
    }
    limit += Math.max(0, read);
    return read > 0;
  }

  /** Takes the next character. */
  int next() throws IOException {
    int character = peek();
    if (character != END) {
      index++;
      column++;
      if (character == '\n' || (character == '\r' && peek() != '\n')) {
        line++;
        column = 1;
      }
    }
    return character;
  }

  /** The rest of a line, which need not be EDN; null if it is blank. */
  @Nullable Form rest() throws IOException {
    while (Character.isWhitespace(peek())) {
      next();
    }
    Position at = position();
    String text = new String(buffer, index, limit - index).stripTrailing();
    return text.isEmpty() ? null : new Form.Other(at, text);
  }

  /**
   * Takes the next token, which has to be there.
   *
   * @param parts for each character of ASCII whether it is a part of a token; others are, except
   *     white space
   */
  String token(boolean[] parts, String expected) throws IOException {
    String common = tokenInBuffer(parts);
    if (common != null) {
      return common;
    }
    StringBuilder token = new StringBuilder();
    while (isAtPart(parts)) {
      if (token.length() >= Limits.TOKEN_CHARACTERS) {
        throw unexpected("a token of at most " + Limits.TOKEN_CHARACTERS + " characters");
      }
      token.append((char) next());
    }
    if (token.isEmpty()) {
      throw unexpected(expected);
    }
    return token.toString();
  }

  /** Whether the next character is a part of a token. */
  boolean isAtPart(boolean[] parts) throws IOException {
    int character = peek();
    return character != END
        && (character < parts.length ? parts[character] : !Character.isWhitespace(character));
  }

  /** Takes a token of ASCII; null if there is none, or if it may go on beyond the buffer. */
  private @Nullable String tokenInBuffer(boolean[] parts) throws IOException {
    peek();
    int end = index;
    int hash = 0;
    while (end < limit && buffer[end] < parts.length && parts[buffer[end]]) {
      hash = 31 * hash + buffer[end++];
    }
    if (end == limit || end == index || buffer[end] >= parts.length) {
      return null;
    }
    int length = end - index;
    int slot = (hash ^ (hash >>> 16)) & (known.length - 1);
    String token = known[slot];
    if (token == null || !isNext(token, length)) {
      token = new String(buffer, index, length);
      known[slot] = token;
    }
    column += length;
    index = end;
    return token;
  }

  /**
   * Whether the next token is an integer that fits into 64 bits; if so takes it as {@link #number}.
   *
   * @param parts as for {@link #token}
   * @return false also if the token may go on beyond the buffer
   */
  boolean takeInteger(boolean[] parts) throws IOException {
    int sign = peek() == '-' ? 1 : 0;
    int end = index + sign;
    long value = 0;
    while (end < limit && buffer[end] >= '0' && buffer[end] <= '9') {
      value = 10 * value + buffer[end++] - '0';
    }
    int digits = end - index - sign;
    if (digits == 0 || digits > MOST_DIGITS || end == limit) {
      return false;
    }
    if (buffer[end] >= parts.length || parts[buffer[end]]) {
      return false;
    }
    column += end - index;
    index = end;
    number = sign == 0 ? value : -value;
    return true;
  }

  /** The integer that was taken last. */
  long number() {
    return number;
  }

  private boolean isNext(String token, int length) {
    if (token.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (token.charAt(i) != buffer[index + i]) {
        return false;
      }
    }
    return true;
  }

  /** The place of the next character. */
  Position position() {
    return new Position(line, column);
  }

  /** An error at the next character. */
  HistoryFormatException unexpected(String expected) throws IOException {
    int character = peek();
    String found =
        character == END
            ? (rest == null ? "the end of the line" : "the end of the file")
            : describe((char) character);
    return error(position(), found, expected);
  }

  /** An error at a place. */
  HistoryFormatException error(Position at, String found, String expected) {
    return new HistoryFormatException(file, at, found, expected);
  }

  private static String describe(char character) {
    if (character == '\n') {
      return "the end of the line";
    }
    return character < ' ' || Character.isSurrogate(character)
        ? "character %04x".formatted((int) character)
        : "'" + character + "'";
  }
}
