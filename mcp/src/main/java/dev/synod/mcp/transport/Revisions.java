package dev.synod.mcp.transport;

import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.McpSchema.MetaKeys;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCNotification;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCRequest;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCResponse;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The supported revisions of MCP. Up to 2025-11-25, a client opens a session with {@code
 * initialize}. Since 2026-07-28 the protocol is stateless, and each request declares its revision.
 */
final class Revisions {

  static final String STATELESS = "2026-07-28";

  /** All revisions, newest first. */
  static final List<String> SUPPORTED =
      List.of(
          STATELESS,
          ProtocolVersions.MCP_2025_11_25,
          ProtocolVersions.MCP_2025_06_18,
          ProtocolVersions.MCP_2025_03_26,
          ProtocolVersions.MCP_2024_11_05);

  private Revisions() {}

  /** The revision in the {@code _meta} of a message's parameters; null if there is none. */
  static @Nullable Object declared(@Nullable Object params) {
    return params instanceof Map<?, ?> fields && fields.get("_meta") instanceof Map<?, ?> meta
        ? meta.get(MetaKeys.PROTOCOL_VERSION)
        : null;
  }

  /** Whether the content of a message shows that it belongs to no session. */
  static boolean isStateless(String method, @Nullable Object params) {
    return declared(params) != null || method.equals(McpSchema.METHOD_SERVER_DISCOVER);
  }

  /** A message in the types of the SDK's sessions. */
  static JSONRPCMessage forSession(JsonRpc.JSONRPCMessage message) {
    Class<? extends JSONRPCMessage> type =
        switch (message) {
          case JsonRpc.JSONRPCRequest request -> JSONRPCRequest.class;
          case JsonRpc.JSONRPCNotification notification -> JSONRPCNotification.class;
          default -> JSONRPCResponse.class;
        };
    return JsonMapper.shared().convertValue(message, type);
  }
}
