/**
 * An MCP server with Synod's commands as tools and its guides as resources.
 *
 * <p>{@link dev.synod.mcp.AssistantServer} adds the guides and prompts to the {@link
 * dev.synod.mcp.Tools} of its caller, and passes them to the {@linkplain dev.synod.mcp.transport
 * transports}. The tools and the transports do not depend on each other.
 */
@NullMarked
package dev.synod.mcp;

import org.jspecify.annotations.NullMarked;
