package dev.synod.junit.hunt;

import dev.synod.junit.hunt.call.Recorded;
import dev.synod.junit.hunt.call.Secrets;
import dev.synod.junit.jdbc.Dump;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Removes tokens and passwords from the text of results. This class is thread-safe.
 *
 * <p>The secrets of the recorded calls and rows are known by their values, also where a trace has
 * cut them short. Those that a trial generates, such as the new hash of a recorded password, are
 * recognized by the name before them, by the column that they are inserted into, or by their shape.
 */
final class Redaction {

  static final String MASK = "***";

  /** A shorter secret, such as a PIN, is removed only where it is a whole word. */
  private static final int DISTINCTIVE = 8;

  private static final int LONGEST_LINE = 400;
  private static final Pattern SHAPE =
      Pattern.compile(
          "eyJ[\\w-]{10,}+[\\w.-]*+|\\$(2[abxy]?|argon2\\w*+|s0|e0801)\\$[\\w$=,./+-]++"
              + "|(?<=Bearer |Basic )[\\w.~+/=-]{8,}+|(?<=://[^\\s/:@]{1,64}:)[^\\s/@]++(?=@)");
  private static final String QUOTED = "'[^']*+(?:''[^']*+)*+'?";
  private static final Pattern NAMED =
      Pattern.compile(
          "(?<![\\w-])([\\w-]++)([\"`]?(?:\\s?+=\\s?+|\":\\s?+))("
              + QUOTED
              + "|\"[^\"]*+\"?|[^\\s,&;)}\\]]++)");
  private static final Pattern INSERT =
      Pattern.compile("(?i)\\binto\\s++\\S++\\s*+\\(([^()]*+)\\)\\s*+values\\s*+\\(");

  private final Set<String> secrets =
      new ConcurrentSkipListSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));
  private final Set<Integer> scanned = ConcurrentHashMap.newKeySet();

  void learn(Recorded recorded) {
    recorded.call().secrets().forEach(this::learn);
    for (Dump dump : recorded.before().databases()) {
      dump.tables().stream().filter(table -> scanned.add(table.hashCode())).forEach(this::learn);
    }
  }

  void learn(Dump.Table table) {
    for (int at = 0; at < table.columns().size(); at++) {
      Dump.Column column = table.columns().get(at);
      if (column.kind() == Dump.Kind.TEXT || column.kind() == Dump.Kind.OTHER) {
        for (List<@Nullable String> row :
            Secrets.isSecret(column.name()) ? table.rows() : List.<List<@Nullable String>>of()) {
          learn(row.get(at));
        }
      }
    }
  }

  void learn(@Nullable String secret) {
    if (secret != null && !secret.isBlank()) {
      secrets.add(secret);
      secrets.add(secret.replace("'", "''"));
      secrets.add(URLEncoder.encode(secret, StandardCharsets.UTF_8));
    }
  }

  Set<String> secrets() {
    return Collections.unmodifiableSet(secrets);
  }

  /** Returns a text without secrets. */
  String text(String text) {
    String clean = text;
    for (String secret : secrets) {
      clean = without(secret, clean);
    }
    return SHAPE.matcher(withoutInserted(withoutNamed(clean))).replaceAll(MASK);
  }

  /** Returns the first line of a text, without secrets. */
  String line(String text) {
    List<String> lines = text(text).strip().lines().map(String::strip).limit(2).toList();
    String first = lines.isEmpty() ? "" : lines.getFirst();
    String line = first.endsWith(":") ? String.join(" ", lines) : first;
    return line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "…" : line;
  }

  /** Returns one line about the root cause of a failure. */
  String cause(Throwable failure) {
    Throwable root = failure;
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    while (root.getCause() != null && seen.add(root)) {
      root = root.getCause();
    }
    return line(root.toString());
  }

  private static String without(String secret, String text) {
    String start = secret.substring(0, Math.min(secret.length(), DISTINCTIVE));
    StringBuilder clean = new StringBuilder();
    int copied = 0;
    for (int at = text.indexOf(start);
        at >= 0;
        at = text.indexOf(start, Math.max(copied, at + 1))) {
      int length = start.length();
      while (length < secret.length()
          && at + length < text.length()
          && text.charAt(at + length) == secret.charAt(length)) {
        length++;
      }
      boolean matches =
          secret.length() < DISTINCTIVE
              ? !isInWord(text, at - 1) && !isInWord(text, at + length)
              : length == secret.length() || text.startsWith("…", at + length);
      if (matches) {
        clean.append(text, copied, at).append(MASK);
        copied = at + length;
      }
    }
    return clean.append(text, copied, text.length()).toString();
  }

  private static boolean isInWord(String text, int at) {
    return at >= 0 && at < text.length() && Character.isJavaIdentifierPart(text.charAt(at));
  }

  private static String withoutNamed(String text) {
    StringBuilder clean = new StringBuilder();
    Matcher pair = NAMED.matcher(text);
    int copied = 0;
    // The value of a harmless name may itself hold pairs, as the JSON in a column does.
    for (int from = 0;
        from < text.length() && pair.find(from);
        from = Math.max(copied, pair.start(3))) {
      if (Secrets.isSecret(pair.group(1)) && !isPlain(pair.group(3))) {
        clean.append(text, copied, pair.start(3)).append(MASK);
        copied = pair.end();
      }
    }
    return clean.append(text, copied, text.length()).toString();
  }

  private static boolean isPlain(String value) {
    return value.strip().matches("(?i)null|true|false|default|\\?|a|an|the");
  }

  private static String withoutInserted(String text) {
    StringBuilder clean = new StringBuilder();
    int copied = 0;
    for (Matcher insert = INSERT.matcher(text); insert.find(copied); ) {
      String[] columns = insert.group(1).split(",", -1);
      clean.append(text, copied, insert.end());
      copied = insert.end();
      for (int at = 0; at < columns.length && copied < text.length(); at++) {
        int end = endOfValue(text, copied);
        String value = text.substring(copied, end);
        clean.append(Secrets.isSecret(columns[at]) && !isPlain(value) ? MASK : value);
        copied = Math.min(end + 1, text.length());
        clean.append(text, end, copied);
      }
    }
    return clean.append(text, copied, text.length()).toString();
  }

  /** Returns the position of the comma or the parenthesis that ends a value of SQL. */
  private static int endOfValue(String text, int start) {
    boolean quoted = false;
    int depth = 0;
    for (int at = start; at < text.length(); at++) {
      char next = text.charAt(at);
      quoted ^= next == '\'';
      if (!quoted && depth == 0 && (next == ',' || next == ')')) {
        return at;
      }
      depth += quoted ? 0 : next == '(' ? 1 : next == ')' ? -1 : 0;
    }
    return text.length();
  }
}
