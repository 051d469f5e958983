package dev.synod.mcp;

import dev.synod.design.document.Resources;
import dev.synod.mcp.install.Bundle;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema.ReadResourceResult;
import io.modelcontextprotocol.spec.McpSchema.Resource;
import io.modelcontextprotocol.spec.McpSchema.TextResourceContents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * The pages of the {@link Manual}, and the skills that have no page, in Markdown. They are
 * resources, and answers of a tool, because many clients give their assistants only tools.
 */
final class Guides {

  static final String INDEX = "index";

  private static final String SKILL = "/SKILL.md";
  private static final String GUIDES = "synod://guides/";
  private static final String REFERENCE = "synod://reference/";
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
      String text = withCommandName.apply(manual.text(page));
      if (page.topic().equals("requirements")) {
        text = "%s%n## Example%n%n```yaml%n%s```%n".formatted(text, example());
      }
      String where = page.isReference() ? REFERENCE : GUIDES;
      guides.put(
          page.topic(), new Guide(page.part(), where + page.topic(), page.description(), text));
    }
    Bundle.ofThisProgram()
        .skills()
        .forEach((path, text) -> {
          if (path.endsWith(SKILL)) {
            addSkill(
                path.substring(0, path.length() - SKILL.length()),
                withCommandName.apply(text.replace("`synod ", "`./synod ")));
          }
        });
  }

  /** Most skills summarize the page of the same name, which is served instead. */
  private void addSkill(String name, String skill) {
    String body = skill.substring(skill.indexOf("\n# ") + 1);
    guides.putIfAbsent(name, new Guide("Procedures", GUIDES + name, described(skill), body));
  }

  /** The resources of merged pages, each with the page that has its text now. */
  List<AsyncResourceSpecification> aliases() {
    return Manual.ALIASES.entrySet().stream()
        .map(each -> alias(each.getKey(), each.getValue()))
        .toList();
  }

  private AsyncResourceSpecification alias(String name, String target) {
    Guide guide = Objects.requireNonNull(guides.get(target.replaceFirst("#.*", "")), target);
    String where = Manual.FORMER_REFERENCE.contains(name) ? REFERENCE : GUIDES;
    return resource(name, new Guide(guide.part(), where + name, guide.description(), guide.text()));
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
    return GuideTool.specification(topics, this::sections);
  }

  /** Returns the sections of the index and of all guides. */
  List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    StringBuilder index = new StringBuilder();
    parts()
        .forEach((part, members) -> {
          index.append("\n## " + part + "\n\n");
          members.forEach((topic, guide) -> {
            List<Section> page =
                Section.split(topic, guide.text(), guide.uri().startsWith(REFERENCE));
            sections.addAll(page);
            index.append("- `" + topic + "`: " + guide.description() + headings(page) + "\n");
          });
        });
    sections.add(new Section(INDEX, "topics", List.of("Topics"), index.toString().strip(), true));
    return sections;
  }

  /** The main headings of a page. Those of a reference only enumerate its entries. */
  private static String headings(List<Section> page) {
    List<String> headings =
        page.stream()
            .filter(each -> !each.isReference() && each.headings().size() == 2)
            .map(each -> each.headings().getLast())
            .distinct()
            .toList();
    return headings.isEmpty() ? "" : " Sections: " + String.join("; ", headings);
  }

  /** The guides of each part of the manual, by topic. */
  private Map<String, Map<String, Guide>> parts() {
    Map<String, Map<String, Guide>> parts = new LinkedHashMap<>();
    guides.forEach((topic, guide) ->
        parts.computeIfAbsent(guide.part(), part -> new LinkedHashMap<>()).put(topic, guide));
    return parts;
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
