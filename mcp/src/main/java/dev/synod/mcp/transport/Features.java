package dev.synod.mcp.transport;

import io.modelcontextprotocol.server.McpServerFeatures.AsyncPromptSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the server offers in every protocol revision, in the order in which it is listed.
 *
 * @param aliases resources under former URIs, which can be read but are not listed
 */
public record Features(
    List<AsyncToolSpecification> tools,
    List<AsyncResourceSpecification> resources,
    List<AsyncResourceSpecification> aliases,
    List<AsyncPromptSpecification> prompts) {

  Optional<AsyncResourceSpecification> resource(String uri) {
    return Stream.concat(resources.stream(), aliases.stream())
        .filter(each -> each.resource().uri().equals(uri))
        .findFirst();
  }
}
