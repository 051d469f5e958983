package dev.synod.mcp.transport;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A JSON-RPC batch. Servers of revision 2025-03-26 must accept one, and the SDK does not.
 *
 * @param errors the responses to its invalid elements
 */
record Batch(List<JSONRPCMessage> messages, List<JsonRpc.JSONRPCResponse> errors) {

  /** Whether the text is an array, in a session of the revision that allows one. */
  static boolean isOne(String text, @Nullable Object revision) {
    return ProtocolVersions.MCP_2025_03_26.equals(revision)
        && text.stripLeading().startsWith("[")
        && !text.matches("\\s*\\[\\s*]\\s*");
  }

  static Batch parse(String text, McpJsonMapper json) throws IOException {
    List<JSONRPCMessage> messages = new ArrayList<>();
    List<JsonRpc.JSONRPCResponse> errors = new ArrayList<>();
    for (Object element : json.readValue(text, Object[].class)) {
      try {
        JsonRpc.JSONRPCMessage message =
            JsonRpc.deserializeMessage(json, json.writeValueAsString(element));
        if (message instanceof JsonRpc.JSONRPCRequest request
            && request.method().equals(McpSchema.METHOD_INITIALIZE)) {
          errors.add(JsonRpcErrors.invalid(request.id(), "initialize must not be part of a batch"));
        } else {
          messages.add(Revisions.forSession(message));
        }
      } catch (IOException | RuntimeException malformed) {
        errors.add(JsonRpcErrors.unreadable("An element of the batch", malformed));
      }
    }
    return new Batch(messages, errors);
  }
}
