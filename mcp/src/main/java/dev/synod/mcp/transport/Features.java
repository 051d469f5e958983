package dev.synod.mcp.transport;

import io.modelcontextprotocol.server.McpServerFeatures.AsyncPromptSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncResourceSpecification;
import io.modelcontextprotocol.server.McpServerFeatures.AsyncToolSpecification;
import java.util.List;

/** What the server offers in every protocol revision, in the order in which it is listed. */
public record Features(
    List<AsyncToolSpecification> tools,
    List<AsyncResourceSpecification> resources,
    List<AsyncPromptSpecification> prompts) {}
