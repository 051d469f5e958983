package dev.synod.review.application.trace;

import dev.synod.review.application.syntax.JavaType;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The methods that AspectJ expressions select by {@code execution}, {@code within}, {@code this} or
 * {@code target}.
 */
record Pointcuts(List<Pattern> methods) {
  private static final Pattern DESIGNATOR =
      Pattern.compile(
          "(?<![!@])\\b(?:(?:within|this|target)\\(\\s*([\\w.*]+)"
              + "|execution\\([^(]*?([\\w.*+]+)\\()");

  static Pointcuts of(List<String> expressions) {
    return new Pointcuts(
        expressions.stream()
            .flatMap(each -> DESIGNATOR.matcher(each).results())
            .map(each -> each.group(1) == null ? each.group(2) : each.group(1) + ".*")
            .map(name ->
                name.replace("+", "")
                    .replace("*", "\\w*")
                    .replace("..", "(.\\w+)*.")
                    .replace(".", "\\."))
            .map(Pattern::compile)
            .toList());
  }

  boolean select(JavaType bean, String method) {
    return !methods.isEmpty()
        && bean.ancestors().stream()
            .anyMatch(type ->
                methods.stream()
                    .anyMatch(each -> each.matcher(type.name() + "." + method).matches()));
  }
}
