package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import tools.jackson.databind.JsonNode;

/**
 * Sends arbitrary HTTP requests and returns the raw responses. Tests use it for malformed input,
 * headers, pages outside the API and the exact shape of JSON. Ordinary calls go through {@link
 * network.superblock.client.SuperblockClient}.
 *
 * <p>Error statuses do not throw. A call without a response throws {@link UncheckedIOException}.
 *
 * @param base the URL to which each path is appended
 * @param headers the headers of every request
 * @param timeout how long to wait for the response headers
 */
public record RawHttp(URI base, Map<String, String> headers, Duration timeout) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public RawHttp(URI base) {
    this(base, Map.of(), Duration.ofMinutes(2));
  }

  /** Returns a copy of this HTTP client that adds the given header to every request. */
  public RawHttp with(String header, String value) {
    var more = new HashMap<>(headers);
    more.put(header, value);
    return new RawHttp(base, more, timeout);
  }

  public RawHttp withTimeout(Duration limit) {
    return new RawHttp(base, headers, limit);
  }

  public Response get(String path) {
    return send("GET", path);
  }

  /** Posts a text as {@code application/json}, whether it is JSON or not. */
  public Response post(String path, String json) {
    return send("POST", path, "application/json", BodyPublishers.ofString(json));
  }

  /** Posts an API record as JSON, and returns the raw response. */
  public Response post(String path, Record body) {
    return post(path, ApiJson.MAPPER.writeValueAsString(body));
  }

  /** Sends a request without a body. */
  public Response send(String method, String path) {
    return new Response(
        exchange(method, path, BodyPublishers.noBody(), BodyHandlers.ofByteArray()));
  }

  /** Sends a request with a body. */
  public Response send(String method, String path, String contentType, BodyPublisher body) {
    var typed = with("Content-Type", contentType);
    return new Response(typed.exchange(method, path, body, BodyHandlers.ofByteArray()));
  }

  /** Opens a stream of server-sent events, which the caller closes. Its status must be 200. */
  public Events events(String path) {
    var response =
        with("Accept", "text/event-stream")
            .exchange("GET", path, BodyPublishers.noBody(), BodyHandlers.ofLines());
    if (response.statusCode() != 200) {
      response.body().close();
      throw new AssertionError("no event stream: " + response);
    }
    return new Events(response.headers(), response.body());
  }

  /** Opens a server-sent event stream with the given {@code Last-Event-ID}. */
  public Events eventsAfter(String path, long id) {
    return with("Last-Event-ID", Long.toString(id)).events(path);
  }

  /** Opens a WebSocket, which the caller aborts or closes. */
  public WebSocket webSocket(String path, WebSocket.Listener listener) {
    var socket = HTTP.newWebSocketBuilder().connectTimeout(timeout);
    headers.forEach(socket::header);
    return socket
        .buildAsync(URI.create(urlOf(path).toString().replaceFirst("http", "ws")), listener)
        .join();
  }

  private URI urlOf(String path) {
    return path.isEmpty() ? base : URI.create(base.toString().replaceFirst("/$", "") + path);
  }

  private <T> HttpResponse<T> exchange(
      String method, String path, BodyPublisher body, BodyHandler<T> reader) {
    var url = urlOf(path);
    var request = HttpRequest.newBuilder(url).timeout(timeout).method(method, body);
    headers.forEach(request::header);
    try {
      return HTTP.send(request.build(), reader);
    } catch (IOException e) {
      throw new UncheckedIOException("no response from " + url, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while requesting " + url, e);
    }
  }

  /** A complete HTTP response. Its string form shows the request, the status and the body. */
  public static final class Response {
    private final HttpResponse<byte[]> response;

    private Response(HttpResponse<byte[]> response) {
      this.response = response;
    }

    public int status() {
      return response.statusCode();
    }

    public HttpHeaders headers() {
      return response.headers();
    }

    /** Returns the first value of a header. */
    public Optional<String> header(String name) {
      return headers().firstValue(name);
    }

    public byte[] bytes() {
      return response.body();
    }

    public String text() {
      return new String(bytes(), UTF_8);
    }

    public JsonNode json() {
      return ApiJson.MAPPER.readTree(bytes());
    }

    /** Parses the response's JSON body as the given REST API type. */
    public <T> T as(Class<T> type) {
      return ApiJson.MAPPER.readValue(bytes(), type);
    }

    @Override
    public String toString() {
      return response + " " + text();
    }
  }

  /** One server-sent event, with its fields {@code id}, {@code event} and {@code data}. */
  public record Event(String rawId, String name, String data) {

    /** Returns the server-sent event's id, which must be numeric. */
    public long id() {
      return Long.parseLong(rawId);
    }

    public JsonNode json() {
      return ApiJson.MAPPER.readTree(data);
    }

    /** Parses the server-sent event's JSON data as the given REST API type. */
    public <T> T as(Class<T> type) {
      return ApiJson.MAPPER.readValue(data, type);
    }
  }

  /** An open event stream. It skips comments, and never reconnects. */
  public static final class Events implements AutoCloseable {
    private final HttpHeaders headers;
    private final Stream<String> body;
    private final Iterator<String> lines;

    private Events(HttpHeaders headers, Stream<String> body) {
      this.headers = headers;
      this.body = body;
      this.lines = body.iterator();
    }

    public HttpHeaders headers() {
      return headers;
    }

    /** Waits for the next line of the server-sent event stream, including comment lines. */
    public String nextLine() {
      return lines.next();
    }

    /** Waits for the next server-sent event. Fails if the stream ends first. */
    public Event next() {
      var fields = new HashMap<String, String>();
      while (lines.hasNext()) {
        var field = lines.next().split(":", 2);
        if (field.length == 2) {
          fields.put(field[0], field[1].strip());
        } else if (fields.containsKey("data")) {
          var id = fields.getOrDefault("id", "0");
          return new Event(id, fields.getOrDefault("event", ""), fields.get("data"));
        }
      }
      throw new AssertionError("the event stream has ended");
    }

    /** Waits for the next {@code count} server-sent events and returns them. */
    public List<Event> next(int count) {
      return Stream.generate(this::next).limit(count).toList();
    }

    /** Returns the next events, up to and including the first that matches {@code last}. */
    public List<Event> until(Predicate<Event> last) {
      var events = new ArrayList<Event>();
      do {
        events.add(next());
      } while (!last.test(events.getLast()));
      return events;
    }

    @Override
    public void close() {
      body.close();
    }
  }
}
