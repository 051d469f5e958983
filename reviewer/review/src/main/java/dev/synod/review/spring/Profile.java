package dev.synod.review.spring;

import dev.synod.design.document.DocumentException;
import dev.synod.design.document.Position;
import dev.synod.engines.store.Location;
import dev.synod.review.container.Values;
import dev.synod.review.source.Documents;
import dev.synod.review.source.Node;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties of an application with one profile active.
 *
 * @param name empty for the default profile
 * @param properties by their relaxed names: in lower case, without hyphens and underscores
 */
record Profile(String name, Map<String, Node> properties) {

  /** Replaces a placeholder whose value only the deployment knows. */
  static final String UNKNOWN = "\uFFFD";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^{}:]*)(?::([^{}]*))?}");
  private static final Pattern BUILD_TOKEN = Pattern.compile("(?m)(?<=[:-] )@[\\w.-]+@");
  private static final Pattern SUFFIX = Pattern.compile("(?:application|bootstrap)-(.+)\\.\\w+");
  private static final int MOST_PLACEHOLDERS = 100;

  /** Returns the documents of a file, each under the profile that activates it. */
  static List<Profile> parse(Path file, String text) throws DocumentException {
    List<Node> documents =
        isProperties(file)
            ? parseProperties(file.toString(), text)
            : Documents.parse(file.toString(), BUILD_TOKEN.matcher(text).replaceAll(UNKNOWN));
    List<Profile> parts = new ArrayList<>();
    for (Node document : documents) {
      if (!(document instanceof Node.Mapping)) {
        throw new DocumentException(
            new Position(file.toString(), document.location().line(), 1),
            "expected YAML keys and values; a file of key=value lines must end in .properties");
      }
      Profile part = new Profile(nameOf(file), new LinkedHashMap<>());
      part.flatten("", document);
      String names =
          part.first("spring.config.activate.on-profile", "spring.profiles")
              .map(Node::text)
              .orElse(part.name);
      for (String name : names.split(",", -1)) {
        parts.add(new Profile(name.strip(), part.properties));
      }
    }
    return parts;
  }

  /** Returns the profile in the name of a file, or an empty string. */
  static String nameOf(Path file) {
    Matcher suffix = SUFFIX.matcher(file.getFileName().toString());
    return suffix.matches() ? suffix.group(1) : "";
  }

  /** The extension may be followed by that of a template. */
  static boolean isProperties(Path file) {
    return file.toString().matches("(?is).*\\.properties(\\.(?!ya?ml)\\w+)?");
  }

  /** The JDK's parser has no line numbers, so it gets one logical line at a time. */
  private static List<Node> parseProperties(String file, String text) throws DocumentException {
    List<Node> documents =
        new ArrayList<>(List.of(new Node.Mapping(Location.of(file), new LinkedHashMap<>())));
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Location at = new Location(file, i + 1, "");
      if (lines.get(i).matches("[#!]---\\s*")) {
        documents.add(new Node.Mapping(at, new LinkedHashMap<>()));
      }
      StringBuilder logical = new StringBuilder(lines.get(i));
      while (lines.get(i).endsWith("\\") && i + 1 < lines.size()) {
        logical.append('\n').append(lines.get(++i));
      }
      Properties line = new Properties();
      try {
        line.load(new StringReader(logical.toString()));
      } catch (IOException | IllegalArgumentException invalid) {
        throw new DocumentException(
            new Position(file, at.line(), 1), "invalid Unicode escape; write a backslash as \\\\");
      }
      line.forEach((key, value) ->
          documents.getLast().entries().put(key.toString(), new Node.Scalar(at, value.toString())));
    }
    return documents;
  }

  private void flatten(String key, Node node) {
    node.entries().forEach((child, value) -> flatten(key + "." + child, value));
    if (node instanceof Node.Scalar) {
      properties.put(relaxed(key), node);
    } else if (node instanceof Node.Sequence) {
      properties.put(
          relaxed(key),
          new Node.Scalar(
              node.location(),
              node.items().stream().map(Node::text).collect(Collectors.joining(","))));
    }
  }

  static String relaxed(String key) {
    return key.toLowerCase(Locale.ROOT)
        .replaceAll("\\[0]|[-_\\]]|^\\.", "")
        .replaceAll("\\.?\\[", ".");
  }

  /** Returns the first of the properties that is set, with its placeholders resolved. */
  Optional<Node> first(String... keys) {
    return Stream.of(keys)
        .flatMap(key -> Stream.ofNullable(lookUp(key)))
        .findFirst()
        .map(node -> new Node.Scalar(node.location(), resolved(node.text()).strip()));
  }

  /** Returns environment variables as properties, which override those of all files. */
  static Profile ofVariables(Map<String, Node> variables) {
    Map<String, Node> properties = new LinkedHashMap<>();
    variables.forEach((name, value) ->
        properties.put(
            variable(name),
            value instanceof Node.Scalar && !Values.isUnknown(value)
                ? value
                : new Node.Scalar(value.location(), UNKNOWN)));
    return new Profile("", properties);
  }

  private static String variable(String key) {
    return "$" + relaxed(key).replace(".", "");
  }

  private @Nullable Node lookUp(String key) {
    return properties.getOrDefault(variable(key), properties.get(relaxed(key)));
  }

  List<String> keys(String regex) {
    return properties.keySet().stream().filter(Pattern.compile(regex).asMatchPredicate()).toList();
  }

  private String resolved(String text) {
    String value = text;
    for (int i = 0; i < MOST_PLACEHOLDERS; i++) {
      Matcher innermost = PLACEHOLDER.matcher(value);
      if (!innermost.find()) {
        return value;
      }
      Node other = lookUp(innermost.group(1));
      String replacement =
          other != null && !other.text().equals(text)
              ? other.text()
              : Objects.requireNonNullElse(innermost.group(2), UNKNOWN);
      value =
          value.substring(0, innermost.start()) + replacement + value.substring(innermost.end());
    }
    return UNKNOWN;
  }
}
