package dev.synod.mcp.transport;

import io.modelcontextprotocol.modern.JsonRpc.InvalidMessageException;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse;
import io.modelcontextprotocol.modern.JsonRpc.JSONRPCResponse.JSONRPCError;
import io.modelcontextprotocol.modern.McpSchema.ErrorCodes;
import io.modelcontextprotocol.modern.McpSchema.UnsupportedProtocolVersionData;
import org.jspecify.annotations.Nullable;

/** The JSON-RPC errors of the transports, for messages that reach no server. */
final class JsonRpcErrors {

  private JsonRpcErrors() {}

  /** The error for input that is no valid request. */
  static JSONRPCResponse withoutRequest(String why) {
    return invalid(null, why);
  }

  static JSONRPCResponse invalid(@Nullable Object id, String why) {
    return JSONRPCResponse.error(id, new JSONRPCError(ErrorCodes.INVALID_REQUEST, why));
  }

  /**
   * The error for input that could not be parsed, with the id of the request if it is known.
   *
   * @param what the input, as the subject of a sentence
   */
  static JSONRPCResponse unreadable(String what, Exception failure) {
    String why = what + " is not a valid JSON-RPC message";
    return failure instanceof InvalidMessageException invalid
        ? invalid(invalid.id(), why)
        : JSONRPCResponse.error(null, new JSONRPCError(ErrorCodes.PARSE_ERROR, why));
  }

  static JSONRPCResponse headerMismatch(Object id, String why) {
    return JSONRPCResponse.error(id, new JSONRPCError(ErrorCodes.HEADER_MISMATCH, why));
  }

  static JSONRPCResponse unsupportedVersion(@Nullable Object id, String requested) {
    return JSONRPCResponse.error(
        id,
        new JSONRPCError(
            ErrorCodes.UNSUPPORTED_PROTOCOL_VERSION,
            "Unsupported protocol version: found \"%s\", expected one of %s"
                .formatted(requested, String.join(", ", Revisions.SUPPORTED)),
            new UnsupportedProtocolVersionData(Revisions.SUPPORTED, requested)));
  }
}
