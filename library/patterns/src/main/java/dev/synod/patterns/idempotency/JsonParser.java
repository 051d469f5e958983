package dev.synod.patterns.idempotency;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON into maps, lists and scalars for a comparison. The application's mapper cannot do
 * this, because its settings could hide a difference.
 */
final class JsonParser {

  private static final Pattern TOKEN =
      Pattern.compile(
          "\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"|[{}\\[\\]:,]|true|false|null|-?\\d[\\d.eE+-]*+|\\z)");
  private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

  private final Matcher tokens;
  private String token = "";

  private JsonParser(String json) {
    tokens = TOKEN.matcher(json);
  }

  /** Returns the tree of a JSON text, or throws {@link IllegalArgumentException}. */
  static @Nullable Object parse(String json) {
    JsonParser parser = new JsonParser(json);
    parser.next();
    Object tree = parser.value();
    parser.expect("");
    return tree;
  }

  /** Consumes the current token, and returns it. The last token is empty. */
  private String next() {
    String consumed = token;
    if (!tokens.lookingAt()) {
      throw malformed();
    }
    token = tokens.group(1);
    tokens.region(tokens.end(), tokens.regionEnd());
    return consumed;
  }

  private void expect(String expected) {
    if (!next().equals(expected)) {
      throw malformed();
    }
  }

  private IllegalArgumentException malformed() {
    return new IllegalArgumentException("the text is not JSON at offset " + tokens.regionStart());
  }

  private @Nullable Object value() {
    String first = next();
    return switch (first) {
      case "{" -> {
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        readUntil(
            "}",
            () -> {
              String name = text(next());
              expect(":");
              properties.put(name, value());
            });
        yield properties;
      }
      case "[" -> {
        List<@Nullable Object> elements = new ArrayList<>();
        readUntil("]", () -> elements.add(value()));
        yield elements;
      }
      case "null" -> null;
      case "true", "false" -> Boolean.valueOf(first);
      case "", "}", "]", ":", "," -> throw malformed();
      default -> first.startsWith("\"") ? text(first) : new BigDecimal(first).stripTrailingZeros();
    };
  }

  private String text(String quoted) {
    if (!quoted.startsWith("\"")) {
      throw malformed();
    }
    return ESCAPE
        .matcher(quoted.substring(1, quoted.length() - 1))
        .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
  }

  private static String unescaped(String code) {
    return code.length() > 1
        ? Character.toString(Integer.parseInt(code.substring(1), 16))
        : code.equals("/") ? code : ("\\" + code).translateEscapes();
  }

  private void readUntil(String end, Runnable member) {
    while (!token.equals(end)) {
      member.run();
      if (!token.equals(end)) {
        expect(",");
      }
    }
    next();
  }
}
