package dev.synod.mcp;

import dev.synod.design.document.Resources;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncPromptSpecification;
import io.modelcontextprotocol.spec.McpSchema.GetPromptRequest;
import io.modelcontextprotocol.spec.McpSchema.GetPromptResult;
import io.modelcontextprotocol.spec.McpSchema.Prompt;
import io.modelcontextprotocol.spec.McpSchema.PromptArgument;
import io.modelcontextprotocol.spec.McpSchema.PromptMessage;
import io.modelcontextprotocol.spec.McpSchema.Role;
import io.modelcontextprotocol.spec.McpSchema.TextContent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** The questions that teams usually ask, as prompts that a user chooses in the client. */
final class Prompts {

  private static final String USUAL = "(not specified; ask only if it affects the answer)";

  /**
   * A question from {@code prompts.json}.
   *
   * @param about what the user is asked for
   * @param text the question, with {@code ${about}} in it
   */
  private record Question(String name, String title, String about, String text) {}

  private Prompts() {}

  static List<AsyncPromptSpecification> specifications() {
    String text = Resources.text(Prompts.class, "prompts.json");
    return Stream.of(JsonMapper.shared().readValue(text, Question[].class))
        .map(Prompts::specification)
        .toList();
  }

  private static AsyncPromptSpecification specification(Question question) {
    PromptArgument about =
        PromptArgument.builder("about").description(question.about()).required(false).build();
    Prompt prompt =
        Prompt.builder(question.name())
            .title(question.title())
            .description(question.title())
            .arguments(List.of(about))
            .build();
    return new AsyncPromptSpecification(
        prompt, (exchange, request) -> Mono.just(asked(question, request)));
  }

  private static GetPromptResult asked(Question question, GetPromptRequest request) {
    Map<String, Object> given = request.arguments() == null ? Map.of() : request.arguments();
    String text = question.text().replace("{about}", Objects.toString(given.get("about"), USUAL));
    return GetPromptResult.builder(
            List.of(PromptMessage.builder(Role.USER, TextContent.builder(text).build()).build()))
        .description(question.title())
        .build();
  }
}
