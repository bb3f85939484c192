package network.superblock.ethereum.jsonrpc;

import org.jspecify.annotations.Nullable;

/** A JSON-RPC call ends with an error, at a node or at one of our servers. */
public final class JsonRpcException extends RuntimeException {

  private final int code;
  private final String nodeMessage;
  private final @Nullable String data;

  /**
   * Wraps a node's error.
   *
   * @param method the method that was called
   * @param data the error's data as text, such as what a reverted call returned in 0x-hex
   */
  public JsonRpcException(String method, int code, String nodeMessage, @Nullable String data) {
    super(method + ": " + nodeMessage + " (" + code + ")");
    this.code = code;
    this.nodeMessage = nodeMessage;
    this.data = data;
  }

  /** Refuses a call with the code that go-ethereum gives to a transaction that it refuses. */
  public static JsonRpcException refused(String message) {
    return own(-32000, message);
  }

  /** Refuses a call that may come again later (EIP-1474). */
  public static JsonRpcException limitExceeded(String message) {
    return own(-32005, message);
  }

  public static JsonRpcException methodNotFound(String method) {
    return own(-32601, "the method " + method + " does not exist/is not available");
  }

  public static JsonRpcException invalidParams(String message) {
    return own(-32602, message);
  }

  public static JsonRpcException internal(String message) {
    return own(-32603, message);
  }

  /** Makes an error of one of our own servers. */
  public static JsonRpcException own(int code, String message) {
    return new JsonRpcException("JSON-RPC", code, message, null);
  }

  /**
   * Says whether the code is that of {@link #limitExceeded} or {@link #internal}, which blame no
   * call.
   */
  public boolean isTemporary() {
    return code == -32005 || code == -32603;
  }

  public int code() {
    return code;
  }

  public String nodeMessage() {
    return nodeMessage;
  }

  public @Nullable String data() {
    return data;
  }
}
