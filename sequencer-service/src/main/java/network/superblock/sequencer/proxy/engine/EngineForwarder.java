package network.superblock.sequencer.proxy.engine;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards op-node's raw calls to the execution client over dedicated connections. It has no
 * circuit breaker and no response size limit, because it must be transparent to op-node.
 */
public final class EngineForwarder implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(EngineForwarder.class);
  private static final MediaType JSON = MediaType.get(EngineResponse.JSON);
  public static final int BAD_GATEWAY = 502;

  /**
   * The timeout of a forwarded Engine API call, twice op-node's own. Fork choice calls run one at a
   * time, so one on a dead connection blocks the others this long.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final HttpUrl engine;
  private final OkHttpClient http;
  private final OutageLog outage =
      new OutageLog(log, "the client responds to op-node's calls again");

  public EngineForwarder(URI engine, EngineToken token) {
    this.engine = HttpUrl.get(engine.toString());
    // Skip TLS setup unless needed: it slows startup, during which no blocks are produced.
    var security = this.engine.isHttps() ? ConnectionSpec.MODERN_TLS : ConnectionSpec.CLEARTEXT;
    this.http =
        new OkHttpClient.Builder()
            .connectionSpecs(List.of(security))
            // Evict idle connections quickly, so that op-node's retry does not reuse a dead one.
            .connectionPool(new ConnectionPool(5, 5, TimeUnit.SECONDS))
            .protocols(List.of(Protocol.HTTP_1_1))
            .addInterceptor(token)
            .addNetworkInterceptor(JsonRpcClient::withoutDelay)
            .followRedirects(false)
            .callTimeout(TIMEOUT)
            .readTimeout(Duration.ZERO)
            .writeTimeout(Duration.ZERO)
            .build();
  }

  /** Returns the client's response unchanged, or HTTP 502 if it does not respond. */
  public EngineResponse forward(EngineCall call) {
    var request =
        new Request.Builder()
            .url(engine)
            // Disable compression, which takes geth longer than sending the response.
            .header("Accept-Encoding", "identity")
            .post(RequestBody.create(call.body(), JSON));
    var start = System.nanoTime();
    try (var response = http.newCall(request.build()).execute()) {
      var body = requireNonNull(response.body()).bytes();
      var waited = Duration.ofNanos(System.nanoTime() - start);
      outage.worked();
      var type = requireNonNullElse(response.header("Content-Type"), EngineResponse.JSON);
      return new EngineResponse(response.code(), type, body, waited);
    } catch (IOException e) {
      var why = "the execution client does not respond: " + Failures.describe(e);
      outage.failed(why);
      return EngineResponse.text(BAD_GATEWAY, why);
    }
  }

  @Override
  public void close() {
    http.dispatcher().cancelAll();
    http.connectionPool().evictAll();
  }
}
