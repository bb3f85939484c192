package network.superblock.sequencer.proxy.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP response for op-node, forwarded from the execution client or created by the proxy. */
public final class EngineResponse {

  static final String JSON = "application/json";

  /** The Engine API's code for a generic error of the server. */
  public static final int SERVER_ERROR = -32000;

  /** The Engine API's code for a payload id that the client does not know. */
  private static final int UNKNOWN_PAYLOAD = -38001;

  private final int status;
  private final String contentType;
  private final byte[] body;
  private final Duration clientTime;

  EngineResponse(int status, String contentType, byte[] body, Duration clientTime) {
    this.status = status;
    this.contentType = contentType;
    this.body = body;
    this.clientTime = clientTime;
  }

  public static EngineResponse text(int status, String text) {
    return new EngineResponse(status, "text/plain", (text + "\n").getBytes(UTF_8), Duration.ZERO);
  }

  public static EngineResponse result(EngineCall call, JsonNode result) {
    return of(call, "result", result);
  }

  public static EngineResponse error(EngineCall call, int code, String message) {
    var error = JsonMapper.shared().createObjectNode();
    return of(call, "error", error.put("code", code).put("message", message));
  }

  /** Returns the "Unknown payload" error, which makes op-node restart its build job. */
  public static EngineResponse unknownPayload(EngineCall call) {
    return error(call, UNKNOWN_PAYLOAD, "Unknown payload");
  }

  private static EngineResponse of(EngineCall call, String field, JsonNode value) {
    var response = JsonMapper.shared().createObjectNode().put("jsonrpc", "2.0");
    response.set("id", call.json().get("id"));
    response.set(field, value);
    return new EngineResponse(
        200, JSON, JsonMapper.shared().writeValueAsBytes(response), Duration.ZERO);
  }

  public int status() {
    return status;
  }

  public String contentType() {
    return contentType;
  }

  public byte[] body() {
    return body;
  }

  /** Returns the execution client's latency; zero if the proxy created the response. */
  public Duration clientTime() {
    return clientTime;
  }

  /** Parses the JSON-RPC result. It is a missing node if the call has failed. */
  public JsonNode parseResult() {
    return EngineCall.parse(body).path("result");
  }

  /** Returns the status of a new payload or a fork choice, such as VALID; empty after an error. */
  public String payloadStatus() {
    return parseResult().findPath("status").asString("");
  }

  /** Returns whether the JSON-RPC result is null. Large responses are not parsed. */
  public boolean isNull() {
    return body.length < 256 && parseResult().isNull();
  }
}
