package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.bench.rollups.Fixtures;
import network.superblock.contracts.PingPongContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.market.RollupNodes;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;

/** Does what the market's greedy users do, but with the one xT at which a test aims its fault. */
public final class GreedyUser {

  private static final long GAS = 1_000_000;

  private GreedyUser() {}

  /** Signs a PingPong whose leg on A fits only into the block of its vote. That takes a block. */
  public static XtRequest signForOneBlock(TestDevnet network, DevKey user) {
    var a = network.demos().rollup(A);
    var b = network.demos().rollup(B);
    var stamped =
        user.transact(a, Optional.empty(), Fixtures.stampedPingCreation(), GAS)
            .created()
            .orElseThrow();
    var pingPong = ChainSetup.ON_ROLLUPS.pingPong();
    var ping = PingPongContract.ping(B, pingPong, Hash32.ZERO, Bytes.EMPTY).input();
    var pong = PingPongContract.pong(A, stamped, Hash32.ZERO, Bytes.EMPTY).input();
    var key = user.signingKey();
    return network
        .demos()
        .newXt()
        .add(A, key, DevKey.unsigned(a.nextNonce(key.address()), Optional.of(stamped), ping, GAS))
        .add(B, key, DevKey.unsigned(b.nextNonce(key.address()), Optional.of(pingPong), pong, GAS))
        .sign();
  }

  /**
   * Follows a demo user's submitted xT on another thread. As soon as it has committed, each
   * rollup's mempool gets a payment with the nonce of its leg.
   */
  public static void offerNoncesAfterTheCommit(TestDevnet network, XtRequest xt) {
    offerNoncesAfterTheCommit(network, xt, network.forMarket().nodes());
  }

  /** Does the same at these execution clients, which the devnet need not know. */
  public static void offerNoncesAfterTheCommit(
      TestDevnet network, XtRequest xt, Map<ChainId, List<URI>> nodes) {
    var signer = TransactionSender.of(xt.transactionsOn(A).getFirst()).orElseThrow();
    var key = Accounts.user(Accounts.users().indexOf(signer)).signingKey();
    var rollups =
        xt.chains().stream()
            .filter(nodes::containsKey)
            .map(chain -> new RollupNodes(chain, requireNonNull(nodes.get(chain))))
            .toList();
    Thread.startVirtualThread(() -> {
      network.waitFor(xt.id(), StatusName.COMMITTED);
      var taken = rollups.stream().map(rollup -> rollup.offerNonceOf(xt, key)).toList();
      System.out.printf(
          "the mempools of %s took the nonces of %s: %s%n", xt.chains(), xt.id(), taken);
    });
  }
}
