package dev.synod.junit.hunt.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.junit.hunt.call.Call.Field;
import dev.synod.junit.hunt.call.Call.Substitution;
import dev.synod.junit.outcome.Value;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Substitutes the values within texts, and leaves every other character as it is. */
final class Texts {

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

  private static final Pattern JSON_TOKEN =
      Pattern.compile("(\"(?:[^\"\\\\]++|\\\\.)*+\")(\\s*+:)?|[\\[\\]{}]|" + NUMBER.pattern());

  private static final Pattern XML_TEXT = Pattern.compile("<([\\w:.-]+)[^<>]*>([^<>&]+)(?=</)");

  private Texts() {}

  /** Substitutes the fields of a JSON or XML document, and any other text as a whole. */
  static String any(String name, String text, Substitution substitution) {
    String stripped = text.strip();
    if ((stripped.startsWith("{") || stripped.startsWith("["))
        && !(Value.parse(text) instanceof Value.Text)) {
      return json(name, text, substitution);
    }
    if (stripped.startsWith("<") && stripped.endsWith(">")) {
      return XML_TEXT
          .matcher(text)
          .replaceAll(element -> {
            String value = substitution.apply(new Field(element.group(1), element.group(2)));
            return Matcher.quoteReplacement(
                text.substring(element.start(), element.start(2))
                    + value.replace("&", "&amp;").replace("<", "&lt;"));
          });
    }
    return substitution.apply(new Field(name, text));
  }

  /** Returns a copy, in which nothing is substituted unless the bytes are UTF-8. */
  static byte[] any(String name, byte[] bytes, Substitution substitution) {
    String text = new String(bytes, UTF_8);
    return bytes.length > 0 && Arrays.equals(text.getBytes(UTF_8), bytes)
        ? any(name, text, substitution).getBytes(UTF_8)
        : bytes.clone();
  }

  private static String json(String root, String text, Substitution substitution) {
    StringBuilder result = new StringBuilder();
    Deque<String> enclosing = new ArrayDeque<>();
    String name = root;
    Matcher token = JSON_TOKEN.matcher(text);
    while (token.find()) {
      String written = token.group();
      if (token.group(2) != null) {
        name = unquote(token.group(1));
      } else if (token.group(1) != null) {
        String old = unquote(written);
        String value = substitution.apply(new Field(name, old));
        written = value.equals(old) ? written : quote(value);
      } else if ("[{".contains(written)) {
        enclosing.push(name);
      } else if ("]}".contains(written)) {
        name = enclosing.isEmpty() ? root : enclosing.pop();
      } else {
        String value = substitution.apply(new Field(name, written));
        written = NUMBER.matcher(value).matches() ? value : written;
      }
      token.appendReplacement(result, Matcher.quoteReplacement(written));
    }
    return token.appendTail(result).toString();
  }

  private static String unquote(String quoted) {
    StringBuilder text = new StringBuilder();
    int at = 1;
    while (at < quoted.length() - 1) {
      char next = quoted.charAt(at++);
      if (next != '\\') {
        text.append(next);
      } else if (quoted.charAt(at) == 'u') {
        text.append((char) Integer.parseInt(quoted, at + 1, at + 5, 16));
        at += 5;
      } else {
        char escaped = quoted.charAt(at++);
        int control = "bfnrt".indexOf(escaped);
        text.append(control < 0 ? escaped : "\b\f\n\r\t".charAt(control));
      }
    }
    return text.toString();
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.chars()
        .forEach(next -> {
          if (next < ' ') {
            quoted.append(String.format(Locale.ROOT, "\\u%04x", next));
          } else {
            quoted.append(next == '"' || next == '\\' ? "\\" : "").append((char) next);
          }
        });
    return quoted.append('"').toString();
  }

  /** Substitutes the values of a query or a URL-encoded form. */
  static String form(String text, Substitution substitution) {
    StringJoiner pairs = new StringJoiner("&");
    for (String pair : text.split("&", -1)) {
      int value = pair.indexOf('=') + 1;
      String name = value == 0 ? "" : decode(pair.substring(0, value - 1));
      String old = decode(pair.substring(value));
      String replaced = any(name, old, substitution);
      pairs.add(replaced.equals(old) ? pair : pair.substring(0, value) + encode(replaced));
    }
    return pairs.toString();
  }

  /**
   * Substitutes the segments of a path that its route does not fix.
   *
   * @param route its pattern, to which the path may have a prefix
   */
  static String path(String path, String route, Substitution substitution) {
    String[] segments = path.split("/", -1);
    String[] pattern = route.split("/", -1);
    for (int at = 0; at < segments.length; at++) {
      int matching = at - segments.length + pattern.length;
      String variable = matching > 0 ? pattern[matching] : "";
      boolean fixed = !route.contains("**") && !variable.contains("{") && !variable.contains("*");
      if (!fixed && !segments[at].isEmpty()) {
        String name = variable.replaceAll("[^{]*\\{\\*?(\\w+).*|.*", "$1");
        String old = decode(segments[at].replace("+", "%2B"));
        String value = substitution.apply(new Field(name, old));
        segments[at] = value.equals(old) ? segments[at] : encode(value);
      }
    }
    return String.join("/", segments);
  }

  /** Substitutes a header's value, its token, its cookies, or its user and password. */
  static String header(String name, String value, Substitution substitution) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (lower.equals("cookie") || lower.equals("set-cookie")) {
      String[] pairs = value.split(";", -1);
      for (int at = 0; at < (lower.equals("cookie") ? pairs.length : 1); at++) {
        int start = pairs[at].indexOf('=') + 1;
        pairs[at] =
            pairs[at].substring(0, start)
                + substitution.apply(new Field(name, pairs[at].substring(start)));
      }
      return String.join(";", pairs);
    }
    if (!lower.endsWith("authorization") && !value.startsWith("Bearer ")) {
      return substitution.apply(new Field(name, value));
    }
    String scheme = value.substring(0, value.indexOf(' ') + 1);
    String token = value.substring(scheme.length());
    String replaced = substitution.apply(new Field("Authorization", token));
    boolean basic = scheme.equalsIgnoreCase("Basic ") && replaced.equals(token);
    return scheme + (basic ? basic(token, substitution) : replaced);
  }

  private static String basic(String token, Substitution substitution) {
    String[] parts;
    try {
      parts = new String(Base64.getDecoder().decode(token), UTF_8).split(":", 2);
    } catch (IllegalArgumentException malformed) {
      return token;
    }
    if (parts.length < 2) {
      return token;
    }
    String user = substitution.apply(new Field("username", parts[0]));
    String password = substitution.apply(new Field("password", parts[1]));
    return user.equals(parts[0]) && password.equals(parts[1])
        ? token
        : Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
  }

  static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException malformed) {
      return text;
    }
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
