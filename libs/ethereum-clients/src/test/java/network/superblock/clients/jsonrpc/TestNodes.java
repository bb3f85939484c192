package network.superblock.clients.jsonrpc;

import java.net.URI;
import java.time.Duration;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import okhttp3.Interceptor;

/** Clients without an operator's settings. */
public final class TestNodes {

  private TestNodes() {}

  public static JsonRpcClient client(URI url) {
    return client(url, Duration.ofMinutes(1));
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
    return new JsonRpcClient(url, timeout, 64 << 20, guard(), filter);
  }

  public static CallGuard guard() {
    return CallGuardFactory.standalone().create("node");
  }
}
