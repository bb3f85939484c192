package network.superblock.console;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import network.superblock.console.Upstream.Kind;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Tells the console where it reaches each service.
 *
 * @param network the name that the page shows
 * @param demos the signer of demo xTs, which only the devnet has
 * @param maxStreams how many clients may read the merged event stream at once
 */
@ConfigurationProperties("console")
public record ConsoleProperties(
    @DefaultValue("superblock") String network,
    URI slotService,
    URI xtQueueService,
    URI blockStoreService,
    URI superblockService,
    @DefaultValue({}) List<Rollup> sequencers,
    @DefaultValue({}) List<Gateway> gateways,
    @Nullable URI demos,
    @DefaultValue("500") int maxStreams) {

  public record Rollup(long chain, URI url) {

    public Rollup {
      if (chain <= 0) throw new IllegalArgumentException("a chain ID must be positive: " + chain);
      requireAddress("console.sequencers[].url", url);
    }
  }

  /** A p2p-gateway. Its name becomes part of a path. */
  public record Gateway(String name, URI url) {

    public Gateway {
      if (name == null || !name.matches("[a-z0-9-]+"))
        throw new IllegalArgumentException("console.gateways[].name needs a-z, 0-9 or -");
      requireAddress("console.gateways[].url", url);
    }
  }

  public ConsoleProperties {
    requireAddress("console.slot-service", slotService);
    requireAddress("console.xt-queue-service", xtQueueService);
    requireAddress("console.block-store-service", blockStoreService);
    requireAddress("console.superblock-service", superblockService);
    if (demos != null) requireAddress("console.demos", demos);
    if (maxStreams < 1) throw new IllegalArgumentException("console.max-streams must be positive");
    sequencers = List.copyOf(sequencers);
    gateways = List.copyOf(gateways);
  }

  List<Upstream> services() {
    var all = new ArrayList<Upstream>();
    all.add(new Upstream(Kind.SLOTS, "slot-service", null, slotService));
    all.add(new Upstream(Kind.XTS, "xt-queue-service", null, xtQueueService));
    all.add(new Upstream(Kind.BLOCKS, "block-store-service", null, blockStoreService));
    all.add(new Upstream(Kind.SUPERBLOCKS, "superblock-service", null, superblockService));
    for (var each : sequencers)
      all.add(new Upstream(Kind.SEQUENCER, "sequencer-" + each.chain(), each.chain(), each.url()));
    for (var each : gateways)
      all.add(new Upstream(Kind.GATEWAY, "p2p-gateway-" + each.name(), null, each.url()));
    return all;
  }

  private static void requireAddress(String setting, @Nullable URI address) {
    if (address == null) throw new IllegalArgumentException(setting + " is missing");
    var fine =
        ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
            && address.getHost() != null
            && address.getRawUserInfo() == null
            && address.getRawPath().length() <= 1
            && address.getRawQuery() == null
            && address.getRawFragment() == null;
    if (!fine)
      throw new IllegalArgumentException(
          setting + " must be http(s)://host:port and nothing more:  " + address);
  }
}
