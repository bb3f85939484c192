package network.superblock.devnet.infrastructure;

import java.time.Duration;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.execution.geth.GethClient;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.clock.WallClock;

/** Copies an existing chain's blocks to a new execution client, like restoring a snapshot. */
public final class ChainCopy {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_RESPONSE_BYTES = 64 << 20;

  private ChainCopy() {}

  /**
   * Imports into {@code target} all blocks of {@code source} above the target's head.
   *
   * @throws StartFailedException if the target rejects a block
   */
  public static void copy(Geth source, Geth target) {
    var from = clientOf(source);
    var to = clientOf(target);
    var last = from.head().number().value();
    for (var next = new NodeClient(target.node().rpc()).height() + 1; next <= last; next++) {
      var status = to.adopt(from.payload(new BlockNumber(next)).orElseThrow());
      if (!(status instanceof PayloadStatus.Valid)) {
        throw new StartFailedException("a new client refuses block " + next + ": " + status);
      }
    }
  }

  private static GethClient clientOf(Geth geth) {
    var token = EngineToken.of(geth.jwtSecret(), new WallClock());
    return new GethClient(
        new JsonRpcClient(geth.engine(), TIMEOUT, MAX_RESPONSE_BYTES, CallGuard.NONE, token),
        JsonRpcClient.of(geth.node().rpc()),
        new ChainId(geth.node().chainId()));
  }
}
