package network.superblock.service.security;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;
import java.util.regex.Pattern;
import network.superblock.protocol.queue.CallerName;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.StringUtils;

/** Finds the IP address of a request's sender. */
public final class ClientAddress {

  /** Matches an X-Forwarded-For address with a port, which some load balancers append. */
  private static final Pattern WITH_PORT = Pattern.compile("^([\\d.]+|\\[.+]):\\d+$");

  private ClientAddress() {}

  /** Returns the client IP seen by the outermost trusted proxy. Earlier hops can be forged. */
  public static CallerName of(ServerHttpRequest request, int trustedProxies) {
    return new CallerName.IpAddress(addressOf(request, trustedProxies));
  }

  /** Names the other end of a connection. */
  public static String ofPeer(@Nullable SocketAddress peer) {
    return peer instanceof InetSocketAddress it && !it.isUnresolved()
        ? network(it.getAddress())
        : "unknown";
  }

  private static String addressOf(ServerHttpRequest request, int trustedProxies) {
    var forwarded = String.join(",", request.getHeaders().getOrEmpty("X-Forwarded-For"));
    var hops = StringUtils.tokenizeToStringArray(forwarded, ",");
    if (trustedProxies == 0 || hops.length < trustedProxies) {
      return ofPeer(request.getRemoteAddress());
    }
    var hop = WITH_PORT.matcher(hops[hops.length - trustedProxies]).replaceFirst("$1");
    try {
      return network(InetAddress.ofLiteral(hop));
    } catch (IllegalArgumentException _) {
      // This X-Forwarded-For value is no IP address and may be forged. Remove its spaces, so that
      // it cannot share a rate limit with an API key or a service, whose names contain one.
      return StringUtils.truncate(hop, 64).replace(' ', '_');
    }
  }

  /** Returns an IPv4 address, or an IPv6 address's /64 prefix, since one host often owns a /64. */
  private static String network(InetAddress address) {
    return address instanceof Inet6Address
        ? HexFormat.of().formatHex(address.getAddress(), 0, 8) + "/64"
        : address.getHostAddress();
  }
}
