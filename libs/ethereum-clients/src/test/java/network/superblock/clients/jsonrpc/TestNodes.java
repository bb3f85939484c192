package network.superblock.clients.jsonrpc;

import java.net.URI;
import java.time.Duration;
import okhttp3.Interceptor;
import org.springframework.util.unit.DataSize;
import reactor.core.publisher.Mono;

/** Clients without an operator's settings. */
public final class TestNodes {

  private TestNodes() {}

  public static JsonRpcClient client(URI url) {
    return client(url, Duration.ofSeconds(10));
  }

  static JsonRpcClient client(URI url, Duration timeout) {
    return client(url, chain -> chain.proceed(chain.request()), timeout);
  }

  /**
   * A client whose requests are changed on their way.
   *
   * @param timeout of one attempt
   */
  public static JsonRpcClient client(URI url, Interceptor filter, Duration timeout) {
    return new JsonRpcClient(url, timeout, DataSize.ofMegabytes(1), guard(), filter);
  }

  public static CallGuard guard() {
    return CallGuardFactory.standalone().create("node");
  }

  /** What a call gives, waiting for it. */
  public static <T> T now(Mono<T> call) {
    return call.blockOptional().orElseThrow();
  }
}
