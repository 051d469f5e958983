package dev.synod.junit.hunt.writer;

import dev.synod.junit.hunt.call.Secrets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the recorded tokens and passwords out of the source.
 *
 * <p>A secret that a request sends becomes a constant, which the user supplies. Any other, such as
 * the token of an unrelated row, becomes a filler of the same length. Equal secrets stay equal.
 */
final class Credentials {

  /** A shorter secret may also be an ordinary word, so it is recognized only by its name. */
  private static final int DISTINCTIVE = 8;

  /** Stands on both sides of the name of a variable in a text. */
  private static final String MARK = "\uFDD0";

  private static final String CHOICE = "(?i).+(provider|method|mode|scheme|kind|state|level|role)";

  private static final Pattern SHAPE =
      Pattern.compile(
          "eyJ[\\w-]{10,}+[\\w.-]*+|\\$(2[abxy]?|argon2\\w*+|s0|e0801)\\$[\\w$=,./+-]++");

  /** A field of JSON, XML or a form, with its value in one of the further groups. */
  private static final Pattern NAMED =
      Pattern.compile(
          "(?<![\\w-])([\\w-]++)(?:\"\\s*+:\\s*+(?:\"((?:[^\"\\\\]++|\\\\.)++)\"|(\\d++))"
              + "|>([^<>\\s][^<>]*+)</|=([^\\s&;\"]++))");

  private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\w{8}");

  private final JavaFile file;
  private final List<String> known;
  private final Map<String, String> constants = new LinkedHashMap<>();
  private final Map<String, String> replacements = new HashMap<>();

  /** The known secrets are those of all recorded calls and rows. */
  Credentials(JavaFile file, Collection<String> known) {
    this.file = file;
    this.known =
        known.stream()
            .filter(each -> each.length() >= DISTINCTIVE && !each.equalsIgnoreCase("password"))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
  }

  /** Returns the expression for a text that a request sends under a name. */
  Code sent(String name, String text) {
    return expression(mark(name, text));
  }

  /** Returns a text for {@link #expression}, in which constants stand for the secrets. */
  String mark(String name, String text) {
    return replace(name, text, this::constant);
  }

  /** Returns the expression for any other text. Call it after {@link #sent}. */
  Code stored(String name, String text) {
    return expression(hide(name, text));
  }

  /** Returns a text for {@link #expression}, in which the secrets are replaced. */
  String hide(String name, String text) {
    return replace(name, text, (unused, secret) -> filler(secret));
  }

  /** Lets a variable stand for a stored secret. */
  void use(String variable, String secret) {
    replacements.put(secret, MARK + variable + MARK);
  }

  /** Returns the names of the constants, by the secrets that they stand for. */
  Map<String, String> constants() {
    return constants;
  }

  /** Whether a text contains a secret that is certain to be one. */
  boolean occurIn(String text) {
    return known.stream().anyMatch(text::contains);
  }

  private String replace(String name, String text, BinaryOperator<String> fresh) {
    if (text.contains(MARK)) {
      throw new Unwritable("a text contains a noncharacter");
    }
    // A field such as auth_provider holds a constant of an enum, which no filler can replace.
    if (name.matches(CHOICE) && text.matches("[A-Z_]+") && !replacements.containsKey(text)) {
      return text;
    }
    BinaryOperator<String> replacement =
        (field, secret) -> replacements.computeIfAbsent(secret, key -> fresh.apply(field, key));
    if (Secrets.isSecret(name)
        && !text.isBlank()
        && !text.strip().matches("(?s)[\\[{]\\s*[\"{].*")) {
      return replacement.apply(name, text);
    }
    String clean = withoutNamed(text, replacement);
    for (String secret : known) {
      if (clean.contains(secret)) {
        clean = clean.replace(secret, replacement.apply("secret", secret));
      }
    }
    return SHAPE
        .matcher(clean)
        .replaceAll(found -> Matcher.quoteReplacement(replacement.apply("token", found.group())));
  }

  private static String withoutNamed(String text, BinaryOperator<String> replacement) {
    StringBuilder clean = new StringBuilder();
    Matcher field = NAMED.matcher(text);
    int copied = 0;
    for (int from = 0; field.find(from); from = Math.max(copied, field.end(1))) {
      for (int value = 2; value <= field.groupCount(); value++) {
        if (field.group(value) != null && Secrets.isSecret(field.group(1))) {
          clean.append(text, copied, field.start(value));
          clean.append(replacement.apply(field.group(1), field.group(value)));
          copied = field.end(value);
        }
      }
    }
    return clean.append(text, copied, text.length()).toString();
  }

  private String constant(String field, String secret) {
    String words = JavaFile.capitalized(field).replaceAll("(?<=[a-z])(?=[A-Z])", "_");
    String name = file.unique(words.replaceFirst("^(?=\\d|$)", "SECRET").toUpperCase(Locale.ROOT));
    constants.put(secret, name);
    return MARK + name + MARK;
  }

  /** The length is kept, because a column or a validation may demand it. */
  private String filler(String secret) {
    String number = Integer.toString(replacements.size() + 1);
    if (UUID.matcher(secret).matches()) {
      return "00000000-0000-4000-8000-" + "0".repeat(12 - number.length()) + number;
    }
    String padding = secret.matches("\\d+") ? "1" : secret.matches("\\p{XDigit}+") ? "0" : "x";
    return padding.repeat(Math.max(0, secret.length() - number.length())) + number;
  }

  /** Returns the expression for a text that {@link #hide} has returned, or that contains such. */
  static Code expression(String text) {
    String[] pieces = text.split(MARK, -1);
    if (pieces.length == 1) {
      return Code.text(text);
    }
    if (pieces.length == 3 && pieces[0].isEmpty() && pieces[2].isEmpty()) {
      return Code.of(pieces[1]);
    }
    StringBuilder format = new StringBuilder();
    List<Code> variables = new ArrayList<>();
    for (int at = 0; at < pieces.length; at++) {
      format.append(at % 2 == 0 ? pieces[at].replace("%", "%%") : "%s");
      if (at % 2 == 1) {
        variables.add(Code.of(pieces[at]));
      }
    }
    variables.addFirst(Code.text(format.toString()));
    return Code.call("String.format", variables);
  }

  /** Declares the constants and their check, and returns what the user has to do. */
  List<String> declare(Block check) {
    List<String> todo = new ArrayList<>();
    for (String name : constants.values()) {
      String property = "test." + name.toLowerCase(Locale.ROOT).replace('_', '-');
      String task =
          "set %s, or the system property %s, to the value that the recorded test sends"
              .formatted(name, property);
      todo.add(task);
      file.fields
          .gap()
          .comment("Todo: The recorded value is a secret, and was left out.")
          .statement(
              Code.call("System.getProperty", Code.text(property))
                  .after("private static final String " + name + " ="));
      check.statement(
          Code.call(
              file.method(JavaFile.ASSERTIONS, "assertNotNull"),
              Code.of(name),
              Code.text("Todo: " + task)));
    }
    return todo;
  }
}
