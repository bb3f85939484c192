package network.superblock.relayer.orders;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;
import network.superblock.relayer.jsonrpc.RollupNodes;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Knows which versions of {@code Orders} and the bridge each rollup has. Methods may block, and
 * throw a {@link NodeException}. Thread-safe.
 */
@Component
public final class Deployments {

  public static final Failure UNKNOWN_SPENDER =
      new Refused(
          Refusal.WRONG_SPENDER,
          "The order's spender is no version of Orders. GET /api/v1/relayer lists the spenders");

  private final Map<ChainId, List<AppContracts>> deployed = new ConcurrentHashMap<>();

  private final Address mailbox;
  private final RollupNodes nodes;

  public Deployments(RelayerProperties settings, RollupNodes nodes) {
    this.mailbox = settings.mailbox();
    this.nodes = nodes;
  }

  /** Looks for the versions that a rollup has lacked so far. */
  public void read(ChainId chain) {
    var node = nodes.client(chain);
    // Orders comes first, so a version is complete once its bridge exists.
    var versions =
        AppContracts.all(mailbox).stream()
            .filter(it -> has(chain, it) || !node.codeAt(it.bridge()).isEmpty());
    deployed.put(chain, versions.toList());
  }

  /** Finds the version of a request's spender; empty if no version has that address. */
  public Optional<AppContracts> versionOf(Address spender) {
    return AppContracts.withOrders(mailbox, spender);
  }

  /** Returns the version of a stored order. One without a spender is from before version 2. */
  AppContracts versionOfStored(@Nullable Address spender) {
    return spender == null
        ? AppContracts.all(mailbox).getFirst()
        : versionOf(spender).orElseThrow();
  }

  /** Checks that an order's rollups have the contracts that it needs. */
  Optional<Failure> refusalOf(AuthorizedOrder authorized) {
    var order = authorized.order();
    var version = authorized.contracts();
    return refusalOf(authorized.chainId(), version, order.app(), order.data())
        .or(() ->
            order.receiveAtLeast().signum() > 0
                ? refusalOf(order.receiveChainId(), version)
                : Optional.empty());
  }

  /** Checks that a rollup has an order's version, and both ends of a transfer have its bridge. */
  public Optional<Failure> refusalOf(ChainId home, AppContracts version, Address app, Bytes data) {
    var bridge = AppContracts.withBridge(mailbox, app);
    if (BridgeContract.isSendAndCall(data) && !bridge.orElse(version).equals(version)) {
      return Optional.of(
          new Refused(
              Refusal.WRONG_SPENDER,
              "A bridge knows the user of an order only from its own version of Orders, so the spender must be "
                  + bridge.orElseThrow().orders()));
    }
    var destination = BridgeTransfer.of(data).flatMap(BridgeTransfer::destination);
    var ends = Stream.concat(Stream.of(home), destination.stream());
    return refusalOf(home, version)
        .or(() ->
            bridge.flatMap(
                called -> ends.flatMap(it -> refusalOf(it, called).stream()).findFirst()));
  }

  private Optional<Failure> refusalOf(ChainId chain, AppContracts version) {
    // If a rollup has not responded yet, the simulation decides.
    if (!deployed.containsKey(chain) || has(chain, version)) {
      return Optional.empty();
    }
    read(chain);
    return has(chain, version)
        ? Optional.empty()
        : Optional.of(
            new Refused(
                Refusal.VERSION_NOT_DEPLOYED,
                "Rollup %s has not deployed version %d of Orders and the bridge"
                    .formatted(chain, version.version())));
  }

  private boolean has(ChainId chain, AppContracts version) {
    return deployed.getOrDefault(chain, List.of()).contains(version);
  }
}
