package network.superblock.console;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import network.superblock.api.network.NetworkReport.Kind;
import network.superblock.ethereum.Address;
import network.superblock.protocol.Redaction;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * Tells the console where it reaches each service.
 *
 * @param network the name that the page shows
 * @param slotService the slot service's HTTP address
 * @param xtQueueService the queue's HTTP address
 * @param blockStoreService the block store's HTTP address
 * @param superblockService the superblock service's HTTP address
 * @param sequencers addresses to use in place of the endpoints in the registry
 * @param gateways the p2p-gateways, if the network has any
 * @param reserves the liquidity reserves through which apps find their routes, at most 256
 * @param relayerService absent if the network has no relayer
 * @param demos the signer of demo xTs, which only the devnet has
 * @param trustedProxies how many proxies in front of the console add to X-Forwarded-For
 */
@Validated
@ConfigurationProperties("console")
public record ConsoleProperties(
    @DefaultValue("superblock") String network,
    URI slotService,
    URI xtQueueService,
    URI blockStoreService,
    URI superblockService,
    @DefaultValue({}) List<@Valid Sequencer> sequencers,
    @DefaultValue({}) List<@Valid Gateway> gateways,
    @DefaultValue({}) @Size(max = MAX_RESERVES) List<@Valid Reserve> reserves,
    @Nullable URI relayerService,
    @Nullable URI demos,
    @DefaultValue("0") @PositiveOrZero int trustedProxies) {

  static final int MAX_RESERVES = 256;

  /**
   * A rollup's sequencer.
   *
   * @param chain the rollup's chain ID
   * @param url the sequencer's HTTP address
   * @param explorer the rollup's own block explorer, with the paths of EIP-3091
   */
  public record Sequencer(@Positive long chain, URI url, @Nullable URI explorer) {

    public Sequencer {
      requireAddress("console.sequencers[].url", url);
      if (explorer != null && !isWebAddress(explorer)) {
        throw new IllegalArgumentException(
            "console.sequencers[].explorer must be http(s)://host, and may have a path: "
                + Redaction.ofUrl(explorer.toString()));
      }
    }

    Upstream upstream() {
      return new Upstream(Kind.SEQUENCER, "sequencer-" + chain, chain, url);
    }
  }

  /**
   * A p2p-gateway.
   *
   * @param name becomes part of a path; lower-case letters, digits and hyphens
   * @param url the gateway's HTTP address
   */
  public record Gateway(@NotNull @Pattern(regexp = "[a-z0-9-]+") String name, URI url) {

    public Gateway {
      requireAddress("console.gateways[].url", url);
    }
  }

  /**
   * A liquidity reserve that the network lists.
   *
   * @param chain the chain ID of its rollup
   * @param address the reserve contract
   */
  public record Reserve(@Positive long chain, @NotNull Address address) {}

  public ConsoleProperties {
    requireAddress("console.slot-service", slotService);
    requireAddress("console.xt-queue-service", xtQueueService);
    requireAddress("console.block-store-service", blockStoreService);
    requireAddress("console.superblock-service", superblockService);
    if (relayerService != null) {
      requireAddress("console.relayer-service", relayerService);
    }
    if (demos != null) {
      requireAddress("console.demos", demos);
    }
    sequencers = List.copyOf(sequencers);
    gateways = List.copyOf(gateways);
    reserves = List.copyOf(reserves);
  }

  List<Upstream> services() {
    var all = new ArrayList<Upstream>();
    all.add(new Upstream(Kind.SLOTS, "slot-service", null, slotService));
    all.add(new Upstream(Kind.XTS, "xt-queue-service", null, xtQueueService));
    all.add(new Upstream(Kind.BLOCKS, "block-store-service", null, blockStoreService));
    all.add(new Upstream(Kind.SUPERBLOCKS, "superblock-service", null, superblockService));
    sequencers.forEach(each -> all.add(each.upstream()));
    for (var each : gateways) {
      all.add(new Upstream(Kind.GATEWAY, "p2p-gateway-" + each.name(), null, each.url()));
    }
    return all;
  }

  /** Returns every configured service that the console proxies, including the relayer. */
  List<Upstream> routed() {
    var all = new ArrayList<>(services());
    if (relayerService != null) {
      all.add(new Upstream(Kind.RELAYER, "relayer-service", null, relayerService));
    }
    return all;
  }

  private static void requireAddress(String setting, @Nullable URI address) {
    if (address == null) {
      throw new IllegalArgumentException(setting + " is missing");
    }
    if (!isWebAddress(address) || address.getRawPath().length() > 1) {
      throw new IllegalArgumentException(
          setting
              + " must be http(s)://host:port and nothing more: "
              + Redaction.ofUrl(address.toString()));
    }
  }

  private static boolean isWebAddress(URI address) {
    return ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))
        && address.getHost() != null
        && address.getRawUserInfo() == null
        && address.getRawQuery() == null
        && address.getRawFragment() == null;
  }
}
