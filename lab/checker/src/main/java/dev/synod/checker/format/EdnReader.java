package dev.synod.checker.format;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads EDN (extensible data notation) as far as histories need it. Tags are dropped in front of
 * maps (records print so); other tagged elements, symbols, characters and decimals become {@link
 * Form.Other}, which is an error only where a value is needed.
 */
final class EdnReader implements FormReader {

  private static final boolean[] PARTS = CharacterSource.parts(",()[]{}\";\\^@`~");

  private final CharacterSource source;
  private final Deque<Integer> closes = new ArrayDeque<>();
  private int values;

  EdnReader(CharacterSource source) {
    this.source = source;
  }

  @Override
  public @Nullable Form next() throws IOException {
    values = 0;
    skipBlank(0);
    return source.peek() == CharacterSource.END ? null : form(0);
  }

  @Override
  public CharacterSource source() {
    return source;
  }

  @Override
  public int values() {
    return values;
  }

  @Override
  public boolean enterSequence() throws IOException {
    return enter('[', ']') || enter('(', ')');
  }

  @Override
  public boolean enterMap() throws IOException {
    return enter('{', '}');
  }

  private boolean enter(char open, char close) throws IOException {
    skipBlank(0);
    boolean opens = source.peek() == open;
    if (opens) {
      source.next();
      closes.push((int) close);
    }
    return opens;
  }

  @Override
  public boolean leave() throws IOException {
    skipBlank(0);
    boolean closed = !closes.isEmpty() && source.peek() == closes.element();
    if (closed) {
      source.next();
      closes.pop();
    }
    return closed;
  }

  @Override
  public Position position() throws IOException {
    skipBlank(0);
    return source.position();
  }

  /** Skips white space, commas, comments and discarded forms. */
  private void skipBlank(int depth) throws IOException {
    while (true) {
      int character = source.peek();
      if (isBlank(character)) {
        source.next();
      } else if (character == ';') {
        while (source.peek() != '\n'
            && source.peek() != '\r'
            && source.peek() != CharacterSource.END) {
          source.next();
        }
      } else if (character == '#' && source.peek(1) == '_') {
        source.next();
        source.next();
        form(depth + 1);
      } else {
        return;
      }
    }
  }

  private boolean isBlank(int character) {
    // Asked for nearly every character, most of which are printable ASCII.
    if (character >= ' ' && character <= '~') {
      return character == ' ' || character == ',';
    }
    return character != CharacterSource.END && Character.isWhitespace(character);
  }

  private Form form(int depth) throws IOException {
    FormReader.requireRoom(source, depth, ++values);
    skipBlank(depth);
    Position at = source.position();
    return switch (source.peek()) {
      case '{' -> mapping(at, depth);
      case '[' -> sequence(at, ']', depth);
      case '(' -> sequence(at, ')', depth);
      case '"' -> new Form.Text(at, QuotedText.read(source, true));
      case '#' -> dispatch(at, depth);
      case '\\' -> character(at);
      case '^' -> metadata(depth);
      default -> atom(at);
    };
  }

  private Form.Sequence sequence(Position at, char close, int depth) throws IOException {
    return new Form.Sequence(at, elements(close, depth));
  }

  private List<Form> elements(char close, int depth) throws IOException {
    source.next();
    List<Form> elements = new ArrayList<>();
    while (true) {
      skipBlank(depth);
      if (source.peek() == close) {
        source.next();
        return elements;
      }
      if (source.peek() == CharacterSource.END) {
        throw source.unexpected("'" + close + "'");
      }
      elements.add(form(depth + 1));
    }
  }

  private Form.Mapping mapping(Position at, int depth) throws IOException {
    return FormReader.mapping(source, at, elements('}', depth));
  }

  private Form metadata(int depth) throws IOException {
    source.next();
    form(depth + 1);
    return form(depth + 1);
  }

  private Form dispatch(Position at, int depth) throws IOException {
    source.next();
    return switch (source.peek()) {
      case '{' -> new Form.Collection(at, elements('}', depth));
      case '#' -> {
        source.next();
        yield new Form.Other(at, "##" + source.token(PARTS, "a symbolic value"));
      }
      default -> {
        String tag = source.token(PARTS, "a tag");
        Form tagged = form(depth + 1);
        yield tagged instanceof Form.Mapping(var inner, var entries)
            ? new Form.Mapping(at, entries)
            : new Form.Other(at, "#" + tag);
      }
    };
  }

  private Form character(Position at) throws IOException {
    source.next();
    int first = source.next();
    if (first == CharacterSource.END) {
      throw source.unexpected("a character");
    }
    StringBuilder name = new StringBuilder().append((char) first);
    while (source.isAtPart(PARTS) && name.length() < 16) {
      name.append((char) source.next());
    }
    return new Form.Other(at, "\\" + name);
  }

  private Form atom(Position at) throws IOException {
    if (source.takeInteger(PARTS)) {
      return new Form.Int(at, source.number());
    }
    String token = source.token(PARTS, "a value");
    return switch (token) {
      case "nil", "null" -> new Form.Nil(at);
      case "true" -> new Form.Bool(at, true);
      case "false" -> new Form.Bool(at, false);
      default -> {
        if (token.charAt(0) == ':') {
          yield new Form.Keyword(at, token.substring(1));
        }
        yield isNumber(token) ? number(at, token) : new Form.Other(at, token);
      }
    };
  }

  private static boolean isNumber(String token) {
    int first = token.charAt(0) == '-' || token.charAt(0) == '+' ? 1 : 0;
    return first < token.length() && token.charAt(first) >= '0' && token.charAt(first) <= '9';
  }

  private static Form number(Position at, String token) {
    String digits = token.endsWith("N") ? token.substring(0, token.length() - 1) : token;
    try {
      return new Form.Int(at, Long.parseLong(digits));
    } catch (NumberFormatException e) {
      // A decimal, a ratio, or too large for 64 bits.
      return new Form.Other(at, token);
    }
  }
}
