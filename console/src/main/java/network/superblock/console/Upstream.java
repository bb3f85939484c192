package network.superblock.console;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.network.NetworkReport.Kind;
import network.superblock.api.network.NetworkReport.ServiceReport;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;

/**
 * A service behind the console. Callers never see its address.
 *
 * @param chainId the rollup, if the service is a sequencer
 */
record Upstream(Kind kind, String name, @Nullable Long chainId, URI url) {

  /** Returns the URL patterns that the console proxies to this service without rewriting. */
  List<String> paths() {
    var resources =
        switch (kind) {
          case SLOTS -> Stream.of("slots", "rollups");
          case XTS -> Stream.of("xts", "admission");
          case BLOCKS -> Stream.of("blocks", "chains/*/blocks", "slot-log");
          case SUPERBLOCKS -> Stream.of("superblocks", "settlement");
          case RELAYER -> Stream.of("relayer", "orders");
          case SEQUENCER -> Stream.<String>empty();
          case GATEWAY ->
              Stream.of(
                  "peers",
                  "chains/*/head",
                  "chains/*/commitments",
                  "chains/*/txlists",
                  "chains/*/preconfirmations");
        };
    var paths = resources.map(resource -> "/api/v1/" + resource + "/**");
    return (kind == Kind.RELAYER ? Stream.concat(paths, Stream.of("/wallet/*")) : paths).toList();
  }

  /** Returns the path prefix under which the console exposes this service's whole API. */
  String prefix() {
    return "/services/" + name;
  }

  URI events() {
    return url.resolve(
        switch (kind) {
          case SLOTS -> "/api/v1/slots/events";
          case XTS -> "/api/v1/xts/events";
          case BLOCKS -> "/api/v1/blocks/events";
          case SUPERBLOCKS -> "/api/v1/superblocks/events?from=now";
          case SEQUENCER -> "/api/v1/sequencer/events";
          case GATEWAY -> "/api/v1/events";
          case RELAYER -> throw new IllegalStateException("the relayer has no events");
        });
  }

  ServiceReport report() {
    return new ServiceReport(kind, name, chainId == null ? null : new ChainId(chainId));
  }
}
