package network.superblock.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import network.superblock.api.ApiJson;
import network.superblock.api.ApiLimits;
import network.superblock.client.HttpConnections.NotSentException;
import okhttp3.Call;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.service.invoker.AbstractReactorHttpExchangeAdapter;
import org.springframework.web.service.invoker.HttpRequestValues;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.util.DefaultUriBuilderFactory;
import org.springframework.web.util.UriBuilderFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;

/**
 * Executes the SDK's REST requests, with the HTTP client that JSON-RPC needs anyway. Limits each
 * response's time and size, and maps each failure to an {@link ApiException}.
 */
final class HttpExchanges extends AbstractReactorHttpExchangeAdapter {

  /** Reads the items of a successful response. */
  private interface Items<T> {
    void read(ResponseReader reader, Consumer<T> onItem) throws IOException;
  }

  /** The POST requests that change nothing, so that they may be repeated like a GET. */
  private static final List<String> READS =
      List.of("/xts/prepare", "/xts/simulate", "/xts/trace", "/orders/quote");

  private final OkHttpClient http;
  private final UriBuilderFactory urls;
  private final String server;
  private final @Nullable String apiKey;
  private final Duration timeout;
  private final int maxResponseBytes;

  private HttpExchanges(URI url, @Nullable String apiKey, Duration timeout, int maxResponseBytes) {
    this.http = HttpConnections.to(url);
    this.urls = new DefaultUriBuilderFactory(url.toString());
    // Keep only host and port for messages, because the URL may contain a password.
    this.server = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    this.apiKey = apiKey;
    this.timeout = timeout;
    this.maxResponseBytes = maxResponseBytes;
  }

  static HttpServiceProxyFactory proxies(
      URI url, @Nullable String apiKey, Duration timeout, int maxResponseBytes) {
    // Write record arguments, such as chain ids and hashes, into URLs with their toString().
    var arguments = new DefaultConversionService();
    arguments.addConverter(Record.class, String.class, Record::toString);
    arguments.addConverter(Instant.class, String.class, Instant::toString);
    return HttpServiceProxyFactory.builderFor(
            new HttpExchanges(url, apiKey, timeout, maxResponseBytes))
        .conversionService(arguments)
        .build();
  }

  @Override
  public <T> Mono<T> exchangeForBodyMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    return exchangeForEntityMono(request, type).mapNotNull(ResponseEntity::getBody);
  }

  @Override
  @SuppressWarnings("unchecked") // The reader returns a value of the given type.
  public <T> Mono<ResponseEntity<T>> exchangeForEntityMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    Items<ResponseEntity<T>> entity =
        (reader, onItem) -> {
          var response = reader.response();
          onItem.accept(
              ResponseEntity.status(response.code())
                  .headers(headers -> response.headers().toMultimap().forEach(headers::addAll))
                  .body((T) reader.value(type.getType())));
        };
    // Unlike next(), single() waits until the connection is back in the pool.
    return send(request, entity).single().timeout(timeout).onErrorMap(this::explained);
  }

  /** Reads server-sent events, with an idle timeout between them rather than a total timeout. */
  @Override
  @SuppressWarnings("unchecked") // T is a ServerSentEvent.
  public <T> Flux<T> exchangeForBodyFlux(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    var idleTimeout =
        timeout.compareTo(ApiLimits.STREAM_IDLE_TIMEOUT) > 0
            ? timeout
            : ApiLimits.STREAM_IDLE_TIMEOUT;
    var data = ResolvableType.forType(type).getGeneric().getType();
    Items<T> events = (reader, onItem) -> reader.events(data, event -> onItem.accept((T) event));
    return send(request, events).timeout(idleTimeout).onErrorMap(this::explained);
  }

  /** Sends a request on a new virtual thread. A cancellation closes its connection. */
  private <T> Flux<T> send(HttpRequestValues request, Items<T> items) {
    return Flux.create(sink -> {
      try {
        var call = http.newCall(toOkHttp(request));
        var reader =
            Thread.ofVirtual().name("superblock-client").unstarted(() -> read(call, items, sink));
        sink.onRequest(_ -> LockSupport.unpark(reader))
            .onCancel(() -> {
              call.cancel();
              LockSupport.unpark(reader);
            });
        reader.start();
      } catch (IllegalArgumentException e) {
        sink.error(new NotSentException(e));
      }
    });
  }

  private <T> void read(Call call, Items<T> items, FluxSink<T> sink) {
    try (var response = call.execute()) {
      var reader = new ResponseReader(response, maxResponseBytes);
      reader.requireSuccess();
      items.read(
          reader,
          item -> {
            // Read no further than the subscriber asks, to bound memory.
            while (sink.requestedFromDownstream() == 0 && !sink.isCancelled()) {
              LockSupport.park();
            }
            sink.next(item);
          });
    } catch (IOException | RuntimeException | Error e) {
      if (!sink.isCancelled()) {
        sink.error(e);
      }
      return;
    }
    sink.complete();
  }

  private Request toOkHttp(HttpRequestValues values) {
    var url = urls.expand(requireNonNull(values.getUriTemplate()), values.getUriVariables());
    var request =
        new Request.Builder()
            .url(url.toString())
            .header(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON_VALUE)
            .header(HttpHeaders.ACCEPT_ENCODING, "identity");
    if (apiKey != null) {
      request.header(HttpHeaders.AUTHORIZATION, "Bearer " + apiKey);
    }
    values.getHeaders().toSingleValueMap().forEach(request::header);
    var method = requireNonNull(values.getHttpMethod());
    if (method.equals(HttpMethod.GET)) {
      return request.build();
    }
    var content = new byte[0];
    if (values.getBodyValue() != null) {
      request.header(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE);
      content = ApiJson.MAPPER.writeValueAsBytes(values.getBodyValue());
    }
    var body =
        READS.stream().anyMatch(url.getPath()::endsWith)
            ? RequestBody.create(content)
            : HttpConnections.oneShot(content);
    return request.method(method.name(), body).build();
  }

  private ApiException explained(Throwable failure) {
    if (failure instanceof ApiException known) {
      return known;
    }
    if (failure instanceof IOException || failure instanceof TimeoutException) {
      return new ApiException.Unreachable(server + " does not respond", failure);
    }
    var cause = NestedExceptionUtils.getMostSpecificCause(failure);
    var why =
        cause instanceof JacksonException json ? json.getOriginalMessage() : cause.getMessage();
    return new ApiException.BadResponse("the response of " + server + " cannot be read: " + why);
  }

  @Override
  public boolean supportsRequestAttributes() {
    return false;
  }

  // Every response of the API has a body, and no caller needs the headers of a stream.

  @Override
  public Mono<Void> exchangeForMono(HttpRequestValues request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Mono<HttpHeaders> exchangeForHeadersMono(HttpRequestValues request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Mono<ResponseEntity<Void>> exchangeForBodilessEntityMono(HttpRequestValues request) {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> Mono<ResponseEntity<Flux<T>>> exchangeForEntityFlux(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    throw new UnsupportedOperationException();
  }
}
