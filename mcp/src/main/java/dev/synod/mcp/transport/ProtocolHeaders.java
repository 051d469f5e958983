package dev.synod.mcp.transport;

import static io.modelcontextprotocol.modern.McpHttp.Headers.MCP_METHOD;
import static io.modelcontextprotocol.modern.McpHttp.Headers.MCP_NAME;
import static io.modelcontextprotocol.modern.McpHttp.Headers.MCP_PROTOCOL_VERSION;
import static io.modelcontextprotocol.spec.McpSchema.METHOD_INITIALIZE;

import com.sun.net.httpserver.Headers;
import dev.synod.mcp.transport.RequestGuard.Refusal;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCMessage;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCNotification;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCRequest;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.server.transport.McpHeaderDecoder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks MCP's HTTP headers. A stateless request repeats parts of its body in headers, so that a
 * proxy can route it; the server must reject a request in which the two differ.
 */
final class ProtocolHeaders {

  /** The parameter that {@code Mcp-Name} repeats, by method. */
  private static final Map<String, String> NAMES =
      Map.of(
          McpSchema.METHOD_TOOLS_CALL, "name",
          McpSchema.METHOD_PROMPTS_GET, "name",
          McpSchema.METHOD_RESOURCES_READ, "uri");

  private ProtocolHeaders() {}

  /** Whether a message belongs to no session, according to its content or its headers. */
  static boolean isStateless(Headers headers, JSONRPCMessage message) {
    boolean byHeader = Revisions.STATELESS.equals(headers.getFirst(MCP_PROTOCOL_VERSION));
    return switch (message) {
      case JSONRPCRequest request ->
          Revisions.isStateless(request.method(), request.params())
              || (byHeader && !request.method().equals(METHOD_INITIALIZE));
      case JSONRPCNotification note ->
          byHeader || Revisions.isStateless(note.method(), note.params());
      default -> byHeader;
    };
  }

  /** Why a message is refused; null if its headers are valid. */
  static @Nullable Refusal refuse(Headers headers, JSONRPCMessage message) {
    if (!(message instanceof JSONRPCRequest request)) {
      return unsupportedVersion(headers, null);
    }
    // Another version may have other headers, so only the version's own header is checked first.
    Refusal refusal =
        Revisions.declared(request.params()) instanceof String version
            ? mismatch(headers, request, MCP_PROTOCOL_VERSION, version)
            : null;
    if (refusal == null) {
      refusal = unsupportedVersion(headers, request.id());
    }
    if (refusal == null && isStateless(headers, request)) {
      refusal = mismatch(headers, request, MCP_METHOD, request.method());
      if (refusal == null && name(request) instanceof String name) {
        refusal = mismatch(headers, request, MCP_NAME, name);
      }
    }
    return refusal;
  }

  /**
   * Refuses a version that is not supported. The header may be absent, because revisions before
   * 2025-06-18 do not have it.
   *
   * @param id the id of the request; null for other messages
   */
  static @Nullable Refusal unsupportedVersion(Headers headers, @Nullable Object id) {
    String version = value(headers, MCP_PROTOCOL_VERSION);
    return version == null || Revisions.SUPPORTED.contains(version)
        ? null
        : new Refusal(400, JsonRpcErrors.unsupportedVersion(id, version));
  }

  private static @Nullable Object name(JSONRPCRequest request) {
    String key = NAMES.get(request.method());
    return key != null && request.params() instanceof Map<?, ?> params ? params.get(key) : null;
  }

  private static @Nullable Refusal mismatch(
      Headers headers, JSONRPCRequest request, String header, String expected) {
    String found = value(headers, header);
    // Only a name may be encoded in Base64.
    String decoded =
        found != null && header.equals(MCP_NAME) ? McpHeaderDecoder.decodeValue(found) : found;
    if (expected.equals(decoded)) {
      return null;
    }
    String why =
        "%s: found %s, expected \"%s\" as in the request body"
            .formatted(header, found == null ? "no header" : '"' + found + '"', expected);
    return new Refusal(400, JsonRpcErrors.headerMismatch(request.id(), why));
  }

  /** The value of a header. HTTP defines repeated headers as one list of values. */
  private static @Nullable String value(Headers headers, String header) {
    List<String> values = headers.get(header);
    return values == null ? null : String.join(", ", values);
  }
}
