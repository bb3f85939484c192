package network.superblock.client;

import io.netty.resolver.DefaultAddressResolverGroup;
import io.netty.resolver.NoopAddressResolverGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import network.superblock.api.ApiJson;
import network.superblock.api.ApiLimits;
import network.superblock.api.Problem;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.http.codec.ClientCodecConfigurer;
import org.springframework.http.codec.json.JacksonJsonDecoder;
import org.springframework.http.codec.json.JacksonJsonEncoder;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.support.WebClientAdapter;
import org.springframework.web.service.invoker.HttpRequestValues;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;
import org.springframework.web.service.invoker.ReactorHttpExchangeAdapterDecorator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;
import reactor.netty.transport.ProxyProvider;
import tools.jackson.core.JacksonException;

/**
 * Executes the SDK's REST requests. Limits each response's time and size, and maps each failure to
 * an {@link ApiException}.
 */
final class HttpExchanges extends ReactorHttpExchangeAdapterDecorator {

  /**
   * The threads and connection pool shared by all clients; each waiting caller holds a connection.
   * Spring's JDK connector is unsuitable, because it never closes a cancelled stream.
   */
  private static final HttpClient HTTP =
      HttpClient.create(
              ConnectionProvider.builder("superblock-client")
                  .maxConnections(10_000)
                  // Evict idle HTTP connections early: after a failover, each dead one would fail a
                  // request.
                  .maxIdleTime(Duration.ofSeconds(5))
                  .build())
          .runOn(
              LoopResources.create("superblock-client", 2, /* daemon= */ true),
              /* preferNative= */ false);

  private final String server;
  private final Duration timeout;

  private HttpExchanges(WebClient web, URI url, Duration timeout) {
    super(WebClientAdapter.create(web));
    // Keep only host and port for messages, because the URL may contain a password.
    this.server = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    this.timeout = timeout;
  }

  static HttpServiceProxyFactory proxies(
      URI url, @Nullable String apiKey, Duration timeout, int maxResponseBytes) {
    var web =
        WebClient.builder()
            .baseUrl(url.toString())
            .clientConnector(new ReactorClientHttpConnector(routeTo(url)))
            .codecs(codecs -> configure(codecs.defaultCodecs(), maxResponseBytes))
            .defaultHeader(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON_VALUE)
            .defaultStatusHandler(status -> !status.is2xxSuccessful(), HttpExchanges::refusal);
    if (apiKey != null) {
      web.defaultHeaders(headers -> headers.setBearerAuth(apiKey));
    }
    // Write record arguments, such as chain ids and hashes, into URLs with their toString().
    var arguments = new DefaultConversionService();
    arguments.addConverter(Record.class, String.class, Record::toString);
    return HttpServiceProxyFactory.builderFor(new HttpExchanges(web.build(), url, timeout))
        .conversionService(arguments)
        .build();
  }

  /** Applies the JVM's proxy settings for this URL, as the JSON-RPC client does. */
  private static HttpClient routeTo(URI url) {
    var proxy = ProxySelector.getDefault().select(url).getFirst();
    if (!(proxy.address() instanceof InetSocketAddress address)) {
      return HTTP.resolver(DefaultAddressResolverGroup.INSTANCE);
    }
    var type =
        proxy.type() == Proxy.Type.SOCKS ? ProxyProvider.Proxy.SOCKS5 : ProxyProvider.Proxy.HTTP;
    // Leave DNS to the proxy, because the host name may not resolve locally.
    return HTTP.resolver(NoopAddressResolverGroup.INSTANCE)
        .proxy(to -> to.type(type).host(address.getHostString()).port(address.getPort()));
  }

  private static void configure(
      ClientCodecConfigurer.ClientDefaultCodecs codecs, int maxResponseBytes) {
    codecs.jacksonJsonEncoder(new JacksonJsonEncoder(ApiJson.MAPPER));
    codecs.jacksonJsonDecoder(new JacksonJsonDecoder(ApiJson.MAPPER));
    codecs.maxInMemorySize(maxResponseBytes);
  }

  @Override
  public <T> Mono<T> exchangeForBodyMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    return requireBodyInTime(super.exchangeForBodyMono(request, type));
  }

  @Override
  public <T> Mono<ResponseEntity<T>> exchangeForEntityMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    return requireBodyInTime(
        super.exchangeForEntityMono(request, type).filter(ResponseEntity::hasBody));
  }

  /** Applies an idle timeout between a stream's items, rather than a total timeout. */
  @Override
  public <T> Flux<T> exchangeForBodyFlux(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    var idleTimeout =
        timeout.compareTo(ApiLimits.STREAM_IDLE_TIMEOUT) > 0
            ? timeout
            : ApiLimits.STREAM_IDLE_TIMEOUT;
    return super.exchangeForBodyFlux(request, type)
        .timeout(idleTimeout)
        .onErrorMap(this::explained);
  }

  private <T> Mono<T> requireBodyInTime(Mono<T> response) {
    return response
        .switchIfEmpty(Mono.error(() -> unreadable("it is empty")))
        .timeout(timeout)
        .onErrorMap(this::explained);
  }

  private ApiException explained(Throwable failure) {
    if (failure instanceof ApiException known) {
      return known;
    }
    var cause = NestedExceptionUtils.getMostSpecificCause(failure);
    if (failure instanceof WebClientRequestException
        || cause instanceof IOException
        || cause instanceof TimeoutException) {
      return new ApiException.Unreachable(server + " does not respond", failure);
    }
    return unreadable(
        cause instanceof JacksonException json ? json.getOriginalMessage() : cause.getMessage());
  }

  private ApiException unreadable(@Nullable String why) {
    return new ApiException.BadResponse("the response of " + server + " cannot be read: " + why);
  }

  /**
   * Converts an HTTP error response into an exception. Returns empty for a 503 from a health
   * endpoint, whose body is a health report that the caller wants to read.
   */
  private static Mono<ApiException.Refused> refusal(ClientResponse response) {
    var status = response.statusCode().value();
    if (status == HttpStatus.SERVICE_UNAVAILABLE.value()
        && response.request().getURI().getPath().contains("/actuator/health/")
        && response
            .headers()
            .contentType()
            .filter(MediaType.APPLICATION_JSON::includes)
            .isPresent()) {
      return Mono.empty();
    }
    var unexplained =
        new Problem(
            "about:blank",
            "The request has failed",
            status,
            "it gave no reason. Check the address",
            null,
            null,
            null);
    return response
        .bodyToMono(Problem.class)
        .onErrorComplete()
        .filter(problem -> problem.status() == status)
        .defaultIfEmpty(unexplained)
        .map(problem -> new ApiException.Refused(problem, retryAfter(response)));
  }

  private static Duration retryAfter(ClientResponse response) {
    var seconds = String.join(",", response.headers().header(HttpHeaders.RETRY_AFTER));
    return seconds.matches("\\d{1,9}")
        ? Duration.ofSeconds(Long.parseLong(seconds))
        : Duration.ZERO;
  }
}
