package network.superblock.sequencer.l1;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.sequencer.SequencerProperties;
import network.superblock.sequencer.l1.SettledHeadReader.Heads;
import org.springframework.stereotype.Component;

/** Resolves which blocks the JSON-RPC tags {@code safe} and {@code finalized} stand for. */
@Component
public final class SettledTags {

  public static final List<String> NAMES = List.of("safe", "finalized");

  private final Optional<SettlementFollower> follower;
  private final boolean isBehindOpNode;

  SettledTags(Optional<SettlementFollower> follower, SequencerProperties settings) {
    this.follower = follower;
    this.isBehindOpNode = settings.opStack() != null;
  }

  /**
   * Resolves {@code safe} or {@code finalized} to a block number, without calling L1.
   *
   * @param tag one of {@link #NAMES}
   * @param client the block-building execution client, the only one whose tags op-node updates
   * @throws JsonRpcException if the tag has no block, or one that is not on the client's chain
   */
  public BlockNumber numberOf(String tag, ExecutionClient client) {
    var notFound = tag + " block not found";
    if (isBehindOpNode) {
      var block = client.read("eth_getBlockByNumber", tag, false);
      if (!block.isObject()) {
        throw JsonRpcException.refused(notFound);
      }
      return new BlockNumber(Hex.quantity(block.path("number")));
    }
    var heads = follower.map(SettlementFollower::heads).orElse(Heads.NONE);
    var head =
        (tag.equals("safe") ? heads.safe() : heads.finalized())
            .orElseThrow(() -> JsonRpcException.refused(notFound));
    if (!SettlementFollower.holds(client, head)) {
      throw JsonRpcException.refused(notFound + ": the head on L1 is not on this node's chain");
    }
    return head.number();
  }
}
