package network.superblock.sequencer.proxy.engine;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.clients.execution.engine.EngineJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A raw Engine API request. Only its method is parsed up front, because a payload can be megabytes
 * and the execution client validates it anyway.
 */
public final class EngineCall {

  /** The Engine API methods that the proxy handles specially, regardless of their version. */
  public enum Kind {
    FORK_CHOICE("engine_forkchoiceUpdated"),
    GET_PAYLOAD("engine_getPayload"),
    NEW_PAYLOAD("engine_newPayload"),
    /** A request that needs no special handling: another method, a batch, or invalid JSON. */
    OTHER("other");

    private final String label;
    private final Pattern methods;

    Kind(String label) {
      this.label = label;
      this.methods = Pattern.compile(label + "V\\d{1,3}");
    }

    public String label() {
      return label;
    }
  }

  private final byte[] body;
  private final String method;
  private final Kind kind;
  private final long receivedAtNanos = System.nanoTime();

  public EngineCall(byte[] body) {
    this.body = body;
    this.method = methodIn(body);
    this.kind =
        Stream.of(Kind.values())
            .filter(it -> it.methods.matcher(method).matches())
            .findFirst()
            .orElse(Kind.OTHER);
  }

  /** Creates an Engine API request that originates in the proxy. */
  public static EngineCall of(String method, Object... params) {
    var call = Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params);
    return new EngineCall(EngineJson.MAPPER.writeValueAsBytes(call));
  }

  public byte[] body() {
    return body;
  }

  /** Returns the Engine API method's full name; empty for a batch or a malformed request. */
  public String method() {
    return method;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the time since this Engine API request was fully received. */
  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - receivedAtNanos);
  }

  /** Parses the whole request. Returns a missing node if it is not valid JSON. */
  public JsonNode json() {
    return parse(body);
  }

  static JsonNode parse(byte[] json) {
    try {
      return JsonMapper.shared().readTree(json);
    } catch (JacksonException _) {
      return JsonMapper.shared().missingNode();
    }
  }

  private static String methodIn(byte[] body) {
    try (JsonParser parser = JsonMapper.shared().createParser(body)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return "";
      }
      for (var name = parser.nextName(); name != null; name = parser.nextName()) {
        if (parser.nextToken() == JsonToken.VALUE_STRING && name.equals("method")) {
          return parser.getString();
        }
        parser.skipChildren();
      }
      return "";
    } catch (JacksonException _) {
      return "";
    }
  }
}
