package dev.synod.mcp;

import dev.synod.design.document.Resources;
import dev.synod.design.document.Suggestions;
import dev.synod.mcp.install.Bundle;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolRequest;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.spec.McpSchema.Resource;
import io.modelcontextprotocol.spec.McpSchema.TextResourceContents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * The skills and the pages of the {@link Manual}, in Markdown. They are resources, and answers of a
 * tool, because many clients give their assistants only tools.
 */
final class Guides {

  private static final String SKILL = "/SKILL.md";
  private static final String GUIDES = "synod://guides/";
  private static final String INDEX = "index";
  private static final String MARKDOWN = "text/markdown";

  private record Guide(String part, String uri, String description, String text) {}

  private final Map<String, Guide> guides = new LinkedHashMap<>();

  /**
   * Reads the guides.
   *
   * @param withCommandName puts the name of the command into a text
   */
  Guides(UnaryOperator<String> withCommandName) {
    Manual manual = new Manual();
    for (Manual.Page page : manual.pages()) {
      String text = manual.text(page);
      if (page.topic().equals("requirements")) {
        text = "%s%n## Example%n%n```yaml%n%s```%n".formatted(text, example());
      }
      String where = page.isReference() ? "synod://reference/" : GUIDES;
      guides.put(
          page.topic(), new Guide(page.part(), where + page.topic(), page.description(), text));
    }
    Bundle.ofThisProgram()
        .skills()
        .forEach((path, text) -> {
          if (path.endsWith(SKILL)) {
            addSkill(path.substring(0, path.length() - SKILL.length()), text);
          }
        });
    guides.replaceAll((topic, guide) ->
        new Guide(
            guide.part(), guide.uri(), guide.description(), withCommandName.apply(guide.text())));
    new TreeMap<>(Manual.ALIASES).forEach(this::addAlias);
  }

  private void addAlias(String alias, String topic) {
    Guide guide = Objects.requireNonNull(guides.get(topic), topic);
    guides.put(
        alias, new Guide(guide.part(), GUIDES + alias, "The same as " + topic + ".", guide.text()));
  }

  /** Most skills summarize the page of the same name, which has the details. */
  private void addSkill(String name, String skill) {
    String summary = skill.replace("`synod ", "`./synod ");
    Guide page = guides.get(name);
    guides.put(
        name,
        page == null
            ? new Guide("Procedures", GUIDES + name, described(skill), summary)
            : new Guide(page.part(), page.uri(), described(skill), summary + "\n" + page.text()));
  }

  List<AsyncResourceSpecification> resources() {
    return guides.entrySet().stream()
        .map(each -> resource(each.getKey(), each.getValue()))
        .toList();
  }

  private static AsyncResourceSpecification resource(String name, Guide guide) {
    Resource resource =
        Resource.builder(guide.uri(), name)
            .description(guide.description())
            .mimeType(MARKDOWN)
            .build();
    TextResourceContents contents =
        TextResourceContents.builder(guide.uri(), guide.text()).mimeType(MARKDOWN).build();
    return new AsyncResourceSpecification(
        resource,
        (exchange, request) -> Mono.just(ReadResourceResult.builder(List.of(contents)).build()));
  }

  /** The tool that answers with a guide. */
  AsyncToolSpecification tool() {
    String topics =
        parts().entrySet().stream()
            .map(part -> part.getKey() + ": " + String.join(", ", part.getValue().keySet()))
            .collect(Collectors.joining("\n"));
    Map<String, Object> topic =
        Map.of(
            "type", "string",
            "enum", topics(),
            "description", "The guide to read.");
    Map<String, Object> input =
        Map.of(
            "type", "object", "properties", Map.of("topic", topic), "required", List.of("topic"));
    return new AsyncToolSpecification(
        McpSchema.Tool.builder("guide", input)
            .title("Read a guide")
            .description(
                "Returns a Markdown guide: when to use a technique, how to choose, Java code and"
                    + " common mistakes. Read the relevant guide before you give advice or write"
                    + " code. The topic index describes all topics:\n"
                    + topics)
            .annotations(Tools.hints("Read a guide", true, false))
            .build(),
        (exchange, request) -> Mono.just(answer(request)));
  }

  private List<String> topics() {
    return Stream.concat(Stream.of(INDEX), guides.keySet().stream()).toList();
  }

  /** The guides of each part of the manual, by topic. Aliases are not advertised. */
  private Map<String, Map<String, Guide>> parts() {
    Map<String, Map<String, Guide>> parts = new LinkedHashMap<>();
    guides.forEach((topic, guide) ->
        parts.computeIfAbsent(guide.part(), part -> new LinkedHashMap<>()).put(topic, guide));
    parts.values().forEach(part -> part.keySet().removeAll(Manual.ALIASES.keySet()));
    return parts;
  }

  private String index() {
    StringBuilder index = new StringBuilder("# Topics\n");
    parts()
        .forEach((part, members) -> {
          index.append("\n## " + part + "\n\n");
          members.forEach(
              (topic, guide) -> index.append("- `" + topic + "`: " + guide.description() + "\n"));
        });
    return index.toString();
  }

  private CallToolResult answer(CallToolRequest request) {
    Object topic = request.arguments() == null ? null : request.arguments().get("topic");
    if (INDEX.equals(topic)) {
      return CallToolResult.builder().addTextContent(index()).build();
    }
    Guide guide = topic == null ? null : guides.get(topic.toString());
    return guide == null
        ? CallToolResult.builder()
            .addTextContent(
                topic == null
                    ? "missing topic; expected one of " + String.join(", ", topics())
                    : Suggestions.unknown("topic", topic.toString(), topics(), topics().size()))
            .isError(true)
            .build()
        : CallToolResult.builder().addTextContent(guide.text()).build();
  }

  /** The description in a skill's front matter. */
  private static String described(String skill) {
    String key = "description: ";
    return skill
        .lines()
        .filter(line -> line.startsWith(key))
        .findFirst()
        .orElseThrow()
        .substring(key.length());
  }

  /** Requirements of a small shop. */
  static String example() {
    return Resources.text(Guides.class, "example.yaml");
  }
}
