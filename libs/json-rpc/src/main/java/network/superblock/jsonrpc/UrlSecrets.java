package network.superblock.jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import okhttp3.Credentials;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.Response;

/** Handles credentials in an RPC provider's URL: sends basic auth, and redacts errors. */
final class UrlSecrets {

  private static final int SHORTEST_KEY = 8;

  private UrlSecrets() {}

  /** Sends {@code user:password@} as basic authentication (RFC 7617), which OkHttp does not. */
  static Response addBasicAuth(Interceptor.Chain chain) throws IOException {
    var request = chain.request();
    var url = request.url();
    if ((url.username() + url.password()).isEmpty() || request.header("Authorization") != null) {
      return chain.proceed(request);
    }
    return chain.proceed(
        request
            .newBuilder()
            .header("Authorization", Credentials.basic(url.username(), url.password(), UTF_8))
            .build());
  }

  /**
   * Redacts an RPC URL's password and API key, encoded or not, from an error message. A provider's
   * error may quote its URL, and our public health endpoint shows such errors.
   */
  static String removedFrom(String message, HttpUrl url) {
    var keys = new ArrayList<>(url.pathSegments());
    keys.addAll(url.encodedPathSegments());
    Stream.of(url.query(), url.encodedQuery())
        .filter(Objects::nonNull)
        .forEach(query -> keys.addAll(List.of(query.split("[&=]"))));
    Collections.addAll(keys, url.username(), url.encodedUsername());
    keys.removeIf(key -> key.length() < SHORTEST_KEY);
    Collections.addAll(keys, url.password(), url.encodedPassword());
    var text = message;
    for (var key : keys) {
      text = key.isEmpty() ? text : text.replace(key, "...");
    }
    return text;
  }
}
