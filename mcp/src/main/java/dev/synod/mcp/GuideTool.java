package dev.synod.mcp;

import dev.synod.design.document.Suggestions;
import dev.synod.mcp.SectionIndex.Match;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** Answers a {@code guide} call with a page, or with the sections that best match a question. */
final class GuideTool {

  /** In characters: about 7,500 tokens. Clients limit results, so a longer page is divided. */
  static final int MAX_PAGE_LENGTH = 30_000;

  private static final int MAX_NAME_LENGTH = 100;
  private static final int MATCHES_SHOWN = 8;
  private static final String ASK_AGAIN =
      "Ask again with two to four technical terms, or choose a page from the topic index.";

  private final List<Section> sections;
  private final SectionIndex index;

  private GuideTool(List<Section> sections) {
    this.sections = sections;
    index =
        new SectionIndex(
            sections.stream().filter(each -> !each.topic().equals(Guides.INDEX)).toList());
  }

  /** Returns the tool. Its first call indexes the sections, so that the server starts sooner. */
  static AsyncToolSpecification specification(String topics, Supplier<List<Section>> sections) {
    Map<String, Object> arguments = new TreeMap<>();
    Map.of(
            "question",
                "A question, or better its technical terms, in English: the search matches words,"
                    + " not meaning. With topic, it selects sections only if the page is long.",
            "topic", "A page, such as saga. index lists all pages with their headings.",
            "section",
                "The section from which to read a page, as TOPIC#ANCHOR; with topic, a heading.")
        .forEach(
            (name, text) -> arguments.put(name, Map.of("type", "string", "description", text)));
    Mono<GuideTool> tool = Mono.fromSupplier(sections).map(GuideTool::new).cache();
    return new AsyncToolSpecification(
        McpSchema.Tool.builder("guide", Map.of("type", "object", "properties", arguments))
            .title("Search the manual")
            .description(
                "Reads Synod's manual. Returns a whole page for a topic, or the eight best sections"
                    + " for a question. Call it before you give advice or write code."
                    + "\nTopics, which index describes:\n"
                    + topics)
            .annotations(Tools.hints("Search the manual", true, false, false))
            .build(),
        (exchange, request) ->
            tool.map(
                each -> each.answer(Objects.requireNonNullElse(request.arguments(), Map.of()))));
  }

  private CallToolResult answer(Map<String, Object> arguments) {
    String question = Objects.toString(arguments.get("question"), "").strip();
    String topic = Objects.toString(arguments.get("topic"), "").strip();
    String section = Objects.toString(arguments.get("section"), "").strip();
    if (topic.isEmpty() && section.isEmpty()) {
      return question.isEmpty()
          ? result("guide: expected a question, a topic or a section", true)
          : result(search(question, sections), false);
    }
    boolean qualified = topic.isEmpty() || section.indexOf('#') > 0;
    String[] given = ((qualified ? section : topic + "#" + section) + "#").split("#+", -1);
    String[] target = (Manual.ALIASES.getOrDefault(given[0], given[0]) + "#").split("#", -1);
    List<Section> page = sections.stream().filter(each -> each.topic().equals(target[0])).toList();
    if (page.isEmpty()) {
      List<String> topics = sections.stream().map(Section::topic).distinct().toList();
      String name = given[0].substring(0, Math.min(given[0].length(), MAX_NAME_LENGTH));
      return result(Suggestions.unknown("topic", name, topics, topics.size()), true);
    }
    if (question.isEmpty() || !given[1].isEmpty()) {
      return result(read(page, Section.anchorOf(given[1].isEmpty() ? target[1] : given[1])), false);
    }
    String whole = markdown(page);
    return result(whole.length() <= MAX_PAGE_LENGTH ? whole : search(question, page), false);
  }

  /** Returns a page from a section on. Headings change, so an unknown one is not an error. */
  private static String read(List<Section> page, String anchor) {
    int start = anchor.isEmpty() ? 0 : page.stream().map(Section::anchor).toList().indexOf(anchor);
    if (start < 0) {
      return "The page has no such section, so it is shown from its start.\n\n" + read(page, "");
    }
    StringBuilder text = new StringBuilder();
    for (int i = start; i < page.size(); i++) {
      String next = page.get(i).markdown();
      if (i > start && text.length() + next.length() > MAX_PAGE_LENGTH) {
        return text + "The page continues in these sections: " + ids(page.subList(i, page.size()));
      }
      text.append(next);
    }
    return text.toString();
  }

  private String search(String question, List<Section> scope) {
    List<Match> matches =
        index.search(question).stream()
            .filter(each -> scope.contains(each.section()))
            .limit(MATCHES_SHOWN)
            .toList();
    if (matches.isEmpty()) {
      return "No section matches. " + ASK_AGAIN;
    }
    String advice =
        matches.getFirst().coverage() < 0.5
            ? "The best match lacks key words of the question, and may not answer it. " + ASK_AGAIN
            : "The best match is first. For a whole page, pass the name before # as the topic.";
    return advice + "\n\n" + markdown(matches.stream().map(Match::section).toList());
  }

  private static String markdown(List<Section> sections) {
    return sections.stream().map(Section::markdown).collect(Collectors.joining());
  }

  private static String ids(List<Section> sections) {
    return sections.stream().map(Section::id).collect(Collectors.joining(" "));
  }

  private static CallToolResult result(String text, boolean isError) {
    return CallToolResult.builder().addTextContent(text).isError(isError).build();
  }
}
