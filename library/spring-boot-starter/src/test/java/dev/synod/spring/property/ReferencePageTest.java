package dev.synod.spring.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.call.CallAutoConfiguration;
import dev.synod.spring.call.KeySettings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generates the property reference. After changing a property or its Javadoc, run this test with
 * {@code -Dsynod.write=true}.
 */
class ReferencePageTest {

  private static final Path PAGE = Path.of("../../docs/reference/properties.md");
  private static final String METADATA = "META-INF/spring-configuration-metadata.json";
  private static final String INTRODUCTION =
      """
      # Configuration properties

      This page is generated from the configuration metadata and the Javadoc of the
      [Spring Boot starter](../libraries/spring-boot.md) by its `ReferencePageTest`. Do not edit it.

      `NAME` stands for the name of a service, endpoint or queue, and can contain dots.
      """;

  /** A list item in Javadoc that describes a property which is not a record component. */
  private static final Pattern LISTED =
      Pattern.compile("<li>`(synod\\.[^`]+)`: (.+?) (?=<li>|</ul>)");

  private static final Pattern PARAMETER = Pattern.compile("@param (\\w+) (.+?)(?= @param|$)");

  @Test
  void thePageDescribesEveryProperty() throws IOException {
    SortedMap<String, String> rows = readMetadataRows();
    assertThat(rows).hasSizeGreaterThan(40);
    for (Class<?> type : KnownProperty.TYPES) {
      var annotation = MergedAnnotations.from(type).get(ConfigurationProperties.class);
      addJavadocRows(rows, annotation.getString("prefix"), type);
    }
    addJavadocRows(rows, "synod.calls.NAME", CallAutoConfiguration.Further.class);
    addJavadocRows(rows, "synod.calls.NAME", KeySettings.class);
    for (KnownProperty property : KnownProperty.all()) {
      String name = String.join(".", property.elements()).replaceFirst("\\.\\*$", "");
      rows.computeIfAbsent(name.replace("*", "NAME"), key -> describeOverride(key, rows));
    }
    String page = renderPage(rows);

    if (Boolean.getBoolean("synod.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as(PAGE + " is stale; run this test with -Dsynod.write=true")
        .isEqualTo(page);
  }

  private SortedMap<String, String> readMetadataRows() throws IOException {
    SortedMap<String, String> rows = new TreeMap<>();
    for (URL file : Collections.list(getClass().getClassLoader().getResources(METADATA))) {
      try (InputStream content = file.openStream()) {
        for (JsonNode property : new JsonMapper().readTree(content).path("properties")) {
          String name = property.path("name").asString();
          if (name.startsWith("synod.")) {
            JsonNode value = property.path("defaultValue");
            String shown = value.isMissingNode() ? "" : "`" + value.asString() + "`";
            rows.put(name, formatRow(name, shown, property.path("description").asString()));
          }
        }
      }
    }
    return rows;
  }

  /** Adds the properties that Spring's metadata omits, such as the members of map values. */
  private static void addJavadocRows(Map<String, String> rows, String prefix, Class<?> type)
      throws IOException {
    String javadoc = readJavadoc(type);
    LISTED
        .matcher(javadoc)
        .results()
        .forEach(item -> rows.put(item.group(1), formatRow(item.group(1), "", item.group(2))));
    Map<String, String> descriptions = new TreeMap<>();
    PARAMETER
        .matcher(javadoc)
        .results()
        .forEach(tag -> descriptions.put(tag.group(1), tag.group(2)));
    for (RecordComponent component : type.getRecordComponents()) {
      String name = prefix + "." + DataObjectPropertyName.toDashedForm(component.getName());
      String description = descriptions.get(component.getName());
      if (description != null) {
        rows.putIfAbsent(name, formatRow(name, formatDefault(component), description));
      }
      if (component.getType() == Map.class) {
        Class<?> value = ResolvableType.forType(component.getGenericType()).getGeneric(1).toClass();
        if (value.isRecord()) {
          addJavadocRows(rows, name + ".NAME", value);
        }
      }
    }
  }

  /** Returns the Javadoc of a record as one line of Markdown. */
  private static String readJavadoc(Class<?> type) throws IOException {
    String file = type.getNestHost().getName().replace('.', '/') + ".java";
    String source = Files.readString(Path.of("src/main/java", file));
    int start = source.lastIndexOf("/**", source.indexOf("record " + type.getSimpleName() + "("));
    return source
        .substring(start, source.indexOf("*/", start))
        .replaceAll("(\\s*\\n\\s*\\*? *)+", " ")
        .replaceAll("\\{@code ([^}]+)}", "`$1`")
        .strip();
  }

  private static String formatDefault(RecordComponent component) {
    return Stream.of(component.getDeclaringRecord().getDeclaredConstructors())
        .flatMap(constructor -> Stream.of(constructor.getParameters()))
        .filter(parameter -> parameter.getName().equals(component.getName()))
        .flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(DefaultValue.class)))
        .flatMap(annotation -> Stream.of(annotation.value()))
        .map(value -> "`" + value + "`")
        .findFirst()
        .orElse("");
  }

  /** Describes a property of one queue or endpoint by the general property of the same name. */
  private static String describeOverride(String name, Map<String, String> rows) {
    String general = name.replaceFirst("\\.\\w+\\.NAME(\\.[\\w-]+)$", "$1");
    assertThat(rows.containsKey(general)).as(name + " needs a description in Javadoc").isTrue();
    return formatRow(name, "", "Overrides `" + general + "`.");
  }

  private static String formatRow(String name, String defaultValue, String description) {
    return "| `" + name + "` | " + defaultValue + " | " + description + " |\n";
  }

  private static String groupOf(String name) {
    return name.split("\\.", -1)[1];
  }

  private static String renderPage(SortedMap<String, String> rows) {
    StringBuilder page = new StringBuilder(INTRODUCTION);
    String group = "";
    for (Map.Entry<String, String> row : rows.entrySet()) {
      if (!groupOf(row.getKey()).equals(group)) {
        group = groupOf(row.getKey());
        page.append("\n## synod.").append(group);
        page.append("\n\n| Property | Default | Description |\n|---|---|---|\n");
      }
      page.append(row.getValue());
    }
    return page.toString();
  }
}
