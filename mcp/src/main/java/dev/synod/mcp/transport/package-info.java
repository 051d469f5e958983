/**
 * The transports of the MCP server: standard input and output, and HTTP on the loopback interface.
 *
 * <p>The SDK has one server for the revisions of MCP with sessions, and another for the stateless
 * revision. {@link dev.synod.mcp.transport.ProtocolServer} gives both the same {@link
 * dev.synod.mcp.transport.Features}, and the transports select one for each request.
 */
@NullMarked
package dev.synod.mcp.transport;

import org.jspecify.annotations.NullMarked;
