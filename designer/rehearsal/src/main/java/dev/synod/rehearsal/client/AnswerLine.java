package dev.synod.rehearsal.client;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An answer as other programs print it, in a line: {@code rows}, {@code done}, {@code failed} or
 * {@code unknown}. Behind {@code rows} follow the rows, as in the address of a web page, behind
 * {@code done} whether the statement had an effect.
 */
public final class AnswerLine {

  private AnswerLine() {}

  public static Answer read(String line) {
    List<String> words = Arrays.asList(line.split(" ", -1));
    List<String> rest = words.subList(1, words.size());
    return switch (words.getFirst()) {
      case "rows" -> new Answer.Rows(rest.stream().map(AnswerLine::row).toList());
      case "done" -> new Answer.Done(rest.getFirst().equals("true"));
      case "failed" -> new Answer.Failed(line);
      default -> new Answer.Unknown(line);
    };
  }

  private static Map<String, String> row(String text) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (String part : text.split("&", -1)) {
      int equals = part.indexOf('=');
      texts.put(decoded(part.substring(0, equals)), decoded(part.substring(equals + 1)));
    }
    return texts;
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }
}
