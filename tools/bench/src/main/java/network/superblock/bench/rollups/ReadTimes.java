package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Target;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.market.Market;

/** Times an {@code eth_call} on each of its paths, one call at a time. */
final class ReadTimes {

  /** The JVMs need this many plain calls to compile their path. */
  private static final int WARM_UP_CALLS = 1_500;

  private static final int WARM_UP_VIEWS = 100;
  private static final int VIEWS = 100;
  private static final int CALLS_PER_VIEW = 5;

  /**
   * The median times in milliseconds.
   *
   * @param view NaN if the network has refused every view
   * @param percentRefused the views that the network has refused, which have no time
   */
  record Medians(double bare, double rpc, double view, double percentRefused) {

    /** Returns how many times as long a call takes through {@code /rpc} as on the bare client. */
    Measurement rpcFactor(String prefix) {
      var what = prefix + ": eth_call through /rpc, relative to the bare client";
      return Measurement.of(prefix + ".rpc.factor", what, rpc / bare, "x")
          .against(Target.atMost(4));
    }
  }

  private final Market.Supplies supplies;
  private final NodeClient bare;
  private final NodeClient rpc;
  private final NodeClient wallet;

  /** Deploys the contract that makes the view, and warms the paths up. */
  ReadTimes(DevnetProcess devnet, Market market, RunFraction fraction) {
    this.supplies = market.deploySupplyReader();
    var network = new SuperblockClient(devnet.console());
    this.bare = new NodeClient(requireNonNull(devnet.nodes().get(supplies.chain())));
    this.rpc = new NodeClient(network.rpcUrl(supplies.chain()));
    this.wallet = new NodeClient(network.walletRpcUrl(supplies.chain()));
    for (var i = 0; i < fraction.of(WARM_UP_CALLS); i++) {
      read(rpc, supplies.local(), new Latencies());
    }
    for (var i = 0; i < fraction.of(WARM_UP_VIEWS); i++) {
      read(wallet, supplies.crossing(), new Latencies());
    }
  }

  /** Takes turns between the paths, so that a change of the machine's speed affects all alike. */
  Medians measure(RunFraction fraction) {
    var onBare = new Latencies();
    var onRpc = new Latencies();
    var views = new Latencies();
    var count = fraction.of(VIEWS);
    var refused = 0;
    for (var i = 0; i < count; i++) {
      for (var call = 0; call < CALLS_PER_VIEW; call++) {
        read(bare, supplies.local(), onBare);
        read(rpc, supplies.local(), onRpc);
      }
      try {
        read(wallet, supplies.crossing(), views);
      } catch (NodeException.Refused _) {
        refused++;
      }
    }
    var view = refused == count ? Double.NaN : views.median();
    return new Medians(onBare.median(), onRpc.median(), view, 100.0 * refused / count);
  }

  private void read(NodeClient path, Address contract, Latencies times) {
    var began = System.nanoTime();
    BigInteger supply = path.read(contract, TokenContract.totalSupply());
    times.add(System.nanoTime() - began);
    if (!supply.equals(supplies.supply())) {
      throw new IllegalStateException(
          "%s has returned a wrong supply: %d".formatted(contract, supply));
    }
  }
}
