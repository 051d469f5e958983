package dev.synod.junit.hunt.call;

import dev.synod.core.api.Internal;
import dev.synod.junit.outcome.Reply;
import dev.synod.junit.outcome.Value;
import dev.synod.junit.outcome.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes tokens, cookies and passwords by the names of their fields, and by their shape. */
@Internal
public final class Secrets {

  private static final Pattern NAME =
      Pattern.compile(
          "pass(word|wd|phrase|code)|pwd|secret|token|credential|authorization|cookie|bearer"
              + "|(api|access|private|reset|activation|signing|auth) ?key|signature|session ?id"
              + "|(auth|verification|reset|recovery|security|access) ?code|card ?number"
              + "|\\b(pass|pin|t?otp|jwt|cvv|cvc|[cx]srf|auth|session)\\b");

  /** Fields such as {@code token_type} describe a secret, and hold a common word. */
  private static final Pattern DESCRIPTION =
      Pattern.compile(".*\\b(type|count|length|at|in|date|time|required|enabled|status)");

  private static final Pattern JWT = Pattern.compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*");

  /** Spring Security's placeholders, whose removal would only garble the names of columns. */
  private static final List<String> PLACEHOLDERS = List.of("", "password", "token", "n/a");

  private Secrets() {}

  /**
   * Returns the secrets in a reply.
   *
   * @param operation its name, which tells whether a plain text is a secret
   * @param headers those of an HTTP response
   */
  public static Set<String> in(String operation, Reply reply, List<Call.Field> headers) {
    List<Call.Field> fields = new ArrayList<>();
    for (Call.Field header : headers) {
      Texts.header(
          header.name(),
          header.value(),
          field -> {
            fields.add(field);
            return field.value();
          });
    }
    // An operation such as generateToken may return nothing but the secret.
    boolean bare =
        reply.succeeded() && reply.body() instanceof Value.Text text && !text.value().contains(" ");
    boolean login = words(operation).matches(".*\\b(log ?in|sign ?in|authenticate)\\b.*");
    collect(bare ? (login ? "token" : operation) : "", reply.body(), fields);
    return in(fields, Set.of());
  }

  static Set<String> in(List<Call.Field> fields, Set<String> known) {
    Set<String> secrets = new TreeSet<>(known);
    for (Call.Field field : fields) {
      if (isSecret(field.name())
          && !PLACEHOLDERS.contains(field.value().strip().toLowerCase(Locale.ROOT))) {
        secrets.add(field.value());
      }
      for (Matcher token = JWT.matcher(field.value()); token.find(); ) {
        secrets.add(token.group());
      }
    }
    return secrets;
  }

  /** Whether a header, parameter or field of this name holds a secret. */
  public static boolean isSecret(String name) {
    String words = words(name);
    return NAME.matcher(words).find() && !DESCRIPTION.matcher(words).matches();
  }

  private static String words(String name) {
    return String.join(" ", Words.of(name).all());
  }

  private static void collect(String name, Value value, List<Call.Field> fields) {
    if (value instanceof Value.Text text) {
      fields.add(new Call.Field(name, text.value()));
    } else if (value instanceof Value.Decimal number && !name.contains(".")) {
      fields.add(new Call.Field(name, number.value().toPlainString()));
    } else if (value instanceof Value.Items items) {
      items.values().forEach(item -> collect(name, item, fields));
    } else if (value instanceof Value.Fields object) {
      object
          .values()
          .forEach((key, each) -> collect(key.equals("value") ? name : key, each, fields));
    }
  }
}
