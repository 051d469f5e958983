package dev.synod.mcp;

import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema.ToolAnnotations;
import java.util.List;

/** The tools that run commands, which the program that starts the server supplies. */
@FunctionalInterface
public interface Tools {

  /**
   * The tools with their handlers.
   *
   * @param example requirements for the description of the tools
   */
  List<AsyncToolSpecification> specifications(String example);

  /** What a client may tell its user before a call. No tool replaces files of the user. */
  static ToolAnnotations hints(String title, boolean readOnly, boolean openWorld) {
    return ToolAnnotations.builder()
        .title(title)
        .readOnlyHint(readOnly)
        .destructiveHint(false)
        .idempotentHint(true)
        .openWorldHint(openWorld)
        .build();
  }
}
