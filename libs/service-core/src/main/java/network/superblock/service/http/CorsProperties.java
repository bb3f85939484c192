package network.superblock.service.http;

import java.net.URI;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Says which web pages may call the service from a browser.
 *
 * @param allowedOrigins pages that may make every call, such as {@code
 *     https://console.example.org}, without a path
 * @param anyOrigin whether all other pages may read the API, use a sequencer's JSON-RPC, and
 *     prepare, simulate, submit and cancel xTs without an API key
 */
@ConfigurationProperties("superblock.cors")
public record CorsProperties(
    @DefaultValue({}) List<String> allowedOrigins, @DefaultValue("true") boolean anyOrigin) {

  public CorsProperties {
    allowedOrigins = List.copyOf(allowedOrigins);
    for (var origin : allowedOrigins) {
      if (!isOrigin(origin)) {
        throw new IllegalArgumentException(
            "superblock.cors.allowed-origins: an origin is http(s)://host or http(s)://host:port"
                + " and nothing more, not "
                + origin);
      }
    }
  }

  private static boolean isOrigin(String text) {
    try {
      var origin = URI.create(text);
      return ("http".equals(origin.getScheme()) || "https".equals(origin.getScheme()))
          && origin.getHost() != null
          && text.equals(origin.getScheme() + "://" + origin.getRawAuthority())
          && origin.getRawUserInfo() == null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
