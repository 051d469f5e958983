package dev.synod.mcp.install;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * A JSON object with comments and trailing commas (JSONC). An edit returns a new text in which all
 * other characters are unchanged, and new lines have the file's indentation and line endings.
 */
final class JsonText {

  private static final JsonFactory STRICT = new JsonFactory();
  private static final JsonFactory LENIENT =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  /** The part of the parser's message that does not quote the input, which may be a secret. */
  private static final Pattern EXPECTATION =
      Pattern.compile(": (?:was expecting|expected) \\(?([^(){}\\n]+)");

  private static final Pattern LINE_ENDING = Pattern.compile("\r\n|\r|\n");

  /**
   * A value and its position.
   *
   * @param key its name in an object, or an empty string
   * @param keyStart the offset of its name, or of the value if it has none
   * @param string its content if it is a string, or an empty string
   */
  record Value(
      String key,
      int keyStart,
      JsonToken kind,
      int start,
      int end,
      String string,
      List<Value> children) {}

  private final String path;
  private final String text;
  private final Value root;

  /**
   * Parses a text. One that has only white space and comments gets an empty object.
   *
   * @throws InstallException with the line and column, if the text is not a JSON object
   */
  JsonText(String path, String given) {
    this.path = path;
    boolean empty = skip(given, given.startsWith("\uFEFF") ? 1 : 0) == given.length();
    String ending = lineEnding(given);
    boolean open = given.contains("/") && !given.endsWith(ending);
    text = empty ? given + (open ? ending : "") + "{}" + ending : given;
    root = parse();
    require(root, JsonToken.START_OBJECT, "an object");
  }

  private Value parse() {
    try (JsonParser parser = parser(LENIENT)) {
      try {
        parser.nextToken();
        Value value = value(parser, "", offset(parser.currentTokenLocation()));
        int rest = skip(text, value.end());
        if (rest < text.length()) {
          throw error(rest, "invalid JSON: expected the end of the file");
        }
        return value;
      } catch (JacksonException invalid) {
        TokenStreamLocation location = invalid.getLocation();
        Matcher expected = EXPECTATION.matcher(String.valueOf(invalid.getOriginalMessage()));
        throw error(
            offset(location == null ? parser.currentLocation() : location),
            "invalid JSON" + (expected.find() ? ": expected " + expected.group(1).strip() : ""));
      }
    }
  }

  private JsonParser parser(JsonFactory factory) {
    // A space takes the place of a byte order mark, so that offsets stay the same.
    char[] characters = text.replaceFirst("^\uFEFF", " ").toCharArray();
    return factory.createParser(ObjectReadContext.empty(), characters);
  }

  private static Value value(JsonParser parser, String key, int keyStart) {
    JsonToken kind = parser.currentToken();
    int start = offset(parser.currentTokenLocation());
    List<Value> children = new ArrayList<>();
    while (kind.isStructStart() && !parser.nextToken().isStructEnd()) {
      int childStart = offset(parser.currentTokenLocation());
      String name = "";
      if (kind == JsonToken.START_OBJECT) {
        name = parser.currentName();
        parser.nextToken();
      }
      children.add(value(parser, name, childStart));
    }
    String token = parser.getString();
    boolean string = kind == JsonToken.VALUE_STRING;
    int end =
        string || kind.isStructStart() ? offset(parser.currentLocation()) : start + token.length();
    return new Value(key, keyStart, kind, start, end, string ? token : "", children);
  }

  private static int offset(TokenStreamLocation location) {
    return (int) location.getCharOffset();
  }

  String text() {
    return text;
  }

  /** Whether the text has neither comments nor trailing commas. */
  boolean isStrict() {
    try (JsonParser parser = parser(STRICT)) {
      while (parser.nextToken() != null) {
        parser.skipChildren();
      }
      return true;
    } catch (JacksonException lenient) {
      return false;
    }
  }

  /** The value at a path of keys; null if there is none. */
  @Nullable Value find(List<String> keys) {
    Value value = root;
    for (String key : keys) {
      require(value, JsonToken.START_OBJECT, "an object");
      List<Value> named = value.children().stream().filter(each -> each.key().equals(key)).toList();
      if (named.isEmpty()) {
        return null;
      }
      if (named.size() > 1) {
        throw error(named.get(1).keyStart(), "duplicate key \"" + key + "\"");
      }
      value = named.getFirst();
    }
    return value;
  }

  private void require(Value value, JsonToken kind, String expected) {
    if (value.kind() != kind) {
      String found =
          switch (value.kind()) {
            case START_ARRAY -> "an array";
            case VALUE_STRING -> "a string";
            case VALUE_NULL -> "null";
            case VALUE_TRUE, VALUE_FALSE -> "a boolean";
            default -> "a number";
          };
      throw error(value.start(), "found %s, expected %s".formatted(found, expected));
    }
  }

  /** Sets the value at a path of keys to a JSON text, and creates missing objects on the way. */
  JsonText with(List<String> keys, String json) {
    Value present = find(keys);
    if (present != null) {
      return replace(present.start(), present.end(), json);
    }
    List<String> above = keys.subList(0, keys.size() - 1);
    Value parent = find(above);
    return parent == null
        ? with(above, "{}").with(keys, json)
        : append(parent, "\"" + keys.getLast() + "\": " + json);
  }

  private JsonText append(Value object, String member) {
    int close = object.end() - 1;
    int at = text.substring(0, close).stripTrailing().length();
    String ending = lineEnding(text);
    if (object.children().isEmpty()) {
      String outer = indentation(object.keyStart());
      boolean inline = object.start() > root.start() && !startsLine(object.keyStart());
      if (inline && !startsLine(close)) {
        return replace(at, at, member);
      }
      String line = ending + outer + indentationUnit() + member;
      return startsLine(close)
          ? replace(endOfLine(at), endOfLine(at), line)
          : replace(at, close, line + ending + outer);
    }
    Value last = object.children().getLast();
    boolean trailingComma = text.charAt(skip(text, last.end())) == ',';
    String added = member + (trailingComma ? "," : "");
    if (startsLine(close)) {
      at = endOfLine(at);
      String deeper = indentation(close) + indentationUnit();
      added =
          ending + (startsLine(last.keyStart()) ? indentation(last.keyStart()) : deeper) + added;
    } else {
      added = " " + added;
    }
    String comma = trailingComma ? "" : ",";
    return replace(last.end(), at, comma + text.substring(last.end(), at) + added);
  }

  /** Removes the member at a path of keys, if it exists. */
  JsonText without(List<String> keys) {
    Value member = find(keys);
    Value parent = find(keys.subList(0, keys.size() - 1));
    if (member == null || parent == null) {
      return this;
    }
    int index = parent.children().indexOf(member);
    int comma = skip(text, member.end());
    if (text.charAt(comma) != ',') {
      comma = index == 0 ? -1 : skip(text, parent.children().get(index - 1).end());
    }
    int from = member.keyStart();
    int to = comma == member.end() ? comma + 1 : member.end();
    if (startsLine(from) && text.substring(to, endOfLine(to)).isBlank()) {
      from = startOfLine(from) - (text.startsWith("\r\n", startOfLine(from) - 2) ? 2 : 1);
      to = endOfLine(to);
    }
    StringBuilder edited = new StringBuilder(text);
    if (comma >= to) {
      edited.deleteCharAt(comma);
    }
    edited.delete(from, to);
    if (comma >= 0 && comma < from) {
      edited.deleteCharAt(comma);
    }
    return new JsonText(path, edited.toString());
  }

  private JsonText replace(int from, int to, String replacement) {
    return new JsonText(path, text.substring(0, from) + replacement + text.substring(to));
  }

  /** The offset of the next character that is neither white space nor part of a comment. */
  private static int skip(String text, int from) {
    int at = from;
    while (at < text.length()) {
      if (" \t\r\n".indexOf(text.charAt(at)) >= 0) {
        at++;
      } else if (text.startsWith("//", at)) {
        Matcher ending = LINE_ENDING.matcher(text);
        at = ending.find(at) ? ending.end() : text.length();
      } else if (text.startsWith("/*", at) && text.indexOf("*/", at + 2) >= 0) {
        at = text.indexOf("*/", at + 2) + 2;
      } else {
        break;
      }
    }
    return at;
  }

  private static String lineEnding(String text) {
    Matcher ending = LINE_ENDING.matcher(text);
    return ending.find() ? ending.group() : "\n";
  }

  private String indentationUnit() {
    return root.children().stream()
        .filter(member -> startsLine(member.keyStart()))
        .map(member -> indentation(member.keyStart()))
        .map(indent ->
            indent.substring(Math.min(indent.length(), indentation(root.start()).length())))
        .findFirst()
        .orElse("  ");
  }

  private String indentation(int offset) {
    String line = text.substring(startOfLine(offset), offset);
    return line.substring(0, line.length() - line.stripLeading().length());
  }

  private boolean startsLine(int offset) {
    return text.substring(startOfLine(offset), offset).isBlank();
  }

  private int startOfLine(int offset) {
    return Math.max(text.lastIndexOf('\n', offset - 1), text.lastIndexOf('\r', offset - 1)) + 1;
  }

  private int endOfLine(int offset) {
    Matcher ending = LINE_ENDING.matcher(text);
    return ending.find(offset) ? ending.start() : text.length();
  }

  private InstallException error(int offset, String message) {
    return errorAfter(path, text.substring(0, Math.clamp(offset, 0, text.length())), message);
  }

  /** An error at the position that follows the beginning of a file. */
  static InstallException errorAfter(String path, String beginning, String message) {
    String[] lines = LINE_ENDING.split(beginning.replaceFirst("^\uFEFF", ""), -1);
    return new InstallException(
        "%s:%d:%d: %s"
            .formatted(path, lines.length, lines[lines.length - 1].length() + 1, message));
  }
}
