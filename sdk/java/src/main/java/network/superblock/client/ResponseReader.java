package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.StringJoiner;
import java.util.function.Consumer;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.codec.ServerSentEvent;

/**
 * Reads the body of one REST response. Its methods throw an {@link IOException} if the body does
 * not arrive, and an unchecked exception if it is too large or malformed.
 *
 * @param maxBytes limits the whole body, or each event of a stream
 */
record ResponseReader(Response response, int maxBytes) {

  /** Returns the body's bytes if {@code type} is {@code byte[]}, and otherwise its JSON value. */
  Object value(Type type) throws IOException {
    var source = response.body().source();
    if (source.request(maxBytes + 1L)) {
      throw tooLarge();
    }
    var bytes = source.readByteArray();
    if (bytes.length > 0 && type != byte[].class && !isJson()) {
      throw new IllegalArgumentException("its type is " + response.header("Content-Type"));
    }
    var value = bytes.length == 0 ? null : type == byte[].class ? bytes : json(bytes, type);
    if (value == null) {
      throw new IllegalArgumentException("it is empty");
    }
    return value;
  }

  /**
   * Reads server-sent events until the stream ends. A keep-alive comment is an event without data.
   */
  void events(Type dataType, Consumer<ServerSentEvent<?>> onEvent) throws IOException {
    var source = response.body().source();
    var data = new StringJoiner("\n");
    long left = maxBytes;
    for (long end; (end = source.indexOf((byte) '\n', 0, left)) >= 0; ) {
      var line = source.readUtf8LineStrict();
      left -= end + 1;
      if (line.startsWith("data:")) {
        data.add(line.substring("data:".length()));
      } else if (line.isEmpty()) {
        var value = data.length() == 0 ? null : json(data.toString().getBytes(UTF_8), dataType);
        onEvent.accept(ServerSentEvent.builder().data(value).build());
        data = new StringJoiner("\n");
        left = maxBytes;
      }
    }
    if (source.getBuffer().size() >= left) {
      throw tooLarge();
    }
  }

  /**
   * Throws an {@link ApiException.Refused} for an HTTP error. A 503 from a health endpoint is none,
   * because its body is a health report that the caller wants to read.
   */
  void requireSuccess() {
    var isHealthReport =
        response.code() == HttpStatus.SERVICE_UNAVAILABLE.value()
            && response.request().url().encodedPath().contains("/actuator/health/")
            && subtype().equals("json");
    if (!response.isSuccessful() && !isHealthReport) {
      throw new ApiException.Refused(problem(), HttpConnections.retryAfter(response));
    }
  }

  private Problem problem() {
    try {
      if (value(Problem.class) instanceof Problem problem && problem.status() == response.code()) {
        return problem;
      }
    } catch (IOException | RuntimeException _) {
      // The status counts without a readable body, as in a proxy's own error page.
    }
    return new Problem(
        "about:blank",
        "The request has failed",
        response.code(),
        "it gave no reason. Check the address",
        null,
        null,
        null);
  }

  private boolean isJson() {
    return subtype().equals("json") || subtype().endsWith("+json");
  }

  private String subtype() {
    var type = response.body().contentType();
    return type == null ? "" : type.subtype();
  }

  private static @Nullable Object json(byte[] bytes, Type type) {
    return ApiJson.MAPPER.readValue(bytes, ApiJson.MAPPER.constructType(type));
  }

  private IllegalArgumentException tooLarge() {
    return new IllegalArgumentException("it has more than " + maxBytes + " bytes");
  }
}
