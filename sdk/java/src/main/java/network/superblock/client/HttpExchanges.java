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
 * Carries out the calls of the HTTP interfaces. It bounds each answer in time and size, and turns
 * each failure into an {@link ApiException}.
 */
final class HttpExchanges extends ReactorHttpExchangeAdapterDecorator {

  /**
   * All clients share these threads and connections, and each waiting caller holds a connection.
   * Spring's connector for the JDK's own client would never close a stream that its reader has
   * left.
   */
  private static final HttpClient HTTP =
      HttpClient.create(
              ConnectionProvider.builder("superblock-client")
                  .maxConnections(10_000)
                  // After a failover each idle connection may be silent, and would cost one call.
                  .maxIdleTime(Duration.ofSeconds(5))
                  .build())
          .runOn(
              LoopResources.create("superblock-client", 2, /* daemon= */ true),
              /* preferNative= */ false);

  private final String server;
  private final Duration timeout;

  private HttpExchanges(WebClient web, URI url, Duration timeout) {
    super(WebClientAdapter.create(web));
    // The rest of the address may hold a password.
    this.server = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    this.timeout = timeout;
  }

  static HttpServiceProxyFactory proxies(
      URI url, @Nullable String apiKey, Duration timeout, int maxAnswer) {
    var web =
        WebClient.builder()
            .baseUrl(url.toString())
            .clientConnector(new ReactorClientHttpConnector(routeTo(url)))
            .codecs(codecs -> configure(codecs.defaultCodecs(), maxAnswer))
            .defaultHeader(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON_VALUE)
            .defaultStatusHandler(status -> !status.is2xxSuccessful(), HttpExchanges::refusal);
    if (apiKey != null) {
      web.defaultHeaders(headers -> headers.setBearerAuth(apiKey));
    }
    // The protocol's value types are records whose text is their form in a URL.
    var arguments = new DefaultConversionService();
    arguments.addConverter(Record.class, String.class, Record::toString);
    return HttpServiceProxyFactory.builderFor(new HttpExchanges(web.build(), url, timeout))
        .conversionService(arguments)
        .build();
  }

  /** Takes the proxy that the JVM names for this address, as the calls of a rollup do. */
  private static HttpClient routeTo(URI url) {
    var proxy = ProxySelector.getDefault().select(url).getFirst();
    if (!(proxy.address() instanceof InetSocketAddress address)) {
      return HTTP.resolver(DefaultAddressResolverGroup.INSTANCE);
    }
    var type =
        proxy.type() == Proxy.Type.SOCKS ? ProxyProvider.Proxy.SOCKS5 : ProxyProvider.Proxy.HTTP;
    // Only the proxy may be able to resolve the name.
    return HTTP.resolver(NoopAddressResolverGroup.INSTANCE)
        .proxy(to -> to.type(type).host(address.getHostString()).port(address.getPort()));
  }

  private static void configure(ClientCodecConfigurer.ClientDefaultCodecs codecs, int maxAnswer) {
    codecs.jacksonJsonEncoder(new JacksonJsonEncoder(ApiJson.MAPPER));
    codecs.jacksonJsonDecoder(new JacksonJsonDecoder(ApiJson.MAPPER));
    codecs.maxInMemorySize(maxAnswer);
  }

  @Override
  public <T> Mono<T> exchangeForBodyMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    return whole(super.exchangeForBodyMono(request, type));
  }

  @Override
  public <T> Mono<ResponseEntity<T>> exchangeForEntityMono(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    return whole(super.exchangeForEntityMono(request, type).filter(ResponseEntity::hasBody));
  }

  /** Limits the silence between two items of a stream, and not the stream's whole time. */
  @Override
  public <T> Flux<T> exchangeForBodyFlux(
      HttpRequestValues request, ParameterizedTypeReference<T> type) {
    var silence =
        timeout.compareTo(ApiLimits.STREAM_SILENCE) > 0 ? timeout : ApiLimits.STREAM_SILENCE;
    return super.exchangeForBodyFlux(request, type).timeout(silence).onErrorMap(this::explained);
  }

  private <T> Mono<T> whole(Mono<T> answer) {
    return answer
        .switchIfEmpty(Mono.error(() -> unreadable("it is empty", null)))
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
      return new ApiException.Unreachable(server + " does not answer", failure);
    }
    return unreadable(
        cause instanceof JacksonException json ? json.getOriginalMessage() : cause.getMessage(),
        failure);
  }

  private ApiException unreadable(@Nullable String why, @Nullable Throwable cause) {
    return new ApiException.BadAnswer("the answer of " + server + " cannot be read: " + why, cause);
  }

  /** Reads the problem of an answer. It is empty for a failing health check, which is a result. */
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
