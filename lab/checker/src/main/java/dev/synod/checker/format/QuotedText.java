package dev.synod.checker.format;

import java.io.IOException;

/** Strings in quotation marks, which JSON and EDN write alike. */
final class QuotedText {

  private QuotedText() {}

  /**
   * Takes a string, from its first quotation mark to the one behind it.
   *
   * @param controls whether it may contain control characters, such as ends of lines
   */
  static String read(CharacterSource source, boolean controls) throws IOException {
    source.next();
    StringBuilder text = new StringBuilder();
    while (true) {
      int character = source.peek();
      if (character == CharacterSource.END || (!controls && character < ' ')) {
        throw source.unexpected("'\"' at the end of a string");
      }
      if (text.length() >= Limits.TOKEN_CHARACTERS) {
        throw source.unexpected("a string of at most " + Limits.TOKEN_CHARACTERS + " characters");
      }
      source.next();
      if (character == '"') {
        return text.toString();
      }
      text.append(character == '\\' ? escaped(source) : (char) character);
    }
  }

  private static char escaped(CharacterSource source) throws IOException {
    char result =
        switch (source.peek()) {
          case 'n' -> '\n';
          case 't' -> '\t';
          case 'r' -> '\r';
          case 'b' -> '\b';
          case 'f' -> '\f';
          case '"' -> '"';
          case '\\' -> '\\';
          case '/' -> '/';
          case 'u' -> 'u';
          default -> throw source.unexpected("one of t r n b f u \\ / \" after '\\'");
        };
    source.next();
    return result == 'u' ? hexadecimal(source) : result;
  }

  private static char hexadecimal(CharacterSource source) throws IOException {
    int code = 0;
    for (int i = 0; i < 4; i++) {
      int digit = Character.digit(source.peek(), 16);
      if (digit < 0 || source.peek() > 'f') {
        throw source.unexpected("four hexadecimal digits");
      }
      source.next();
      code = code << 4 | digit;
    }
    return (char) code;
  }
}
