package network.superblock.sequencer.building;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;
import network.superblock.sequencer.domain.client.CommandResponse.Traced;
import network.superblock.sequencer.domain.opstack.ExecutedTop;

/** Finds the xTs in a block that this process did not build. All calls block on the client. */
final class BlockReader {

  private final ExecutionClient client;
  private final CoordinatorAccount coordinator;
  private final EvidenceReader evidence;

  BlockReader(ExecutionClient client, CoordinatorAccount coordinator) {
    this.client = client;
    this.coordinator = coordinator;
    this.evidence = new EvidenceReader(client, coordinator.mailbox());
  }

  /** Returns a canonical block with its xTs, and the receipts and proofs that validate them. */
  CommandResponse read(Payload block) {
    if (!block.header().mayHaveLog(coordinator.mailbox(), MailboxEvent.BEGUN)) {
      return new BlockRead(BlockBuilder.block(block, evidence.withoutTop(block)));
    }
    var receipts = client.receipts(block);
    var xts =
        topOf(block, receipts).filter(ExecutedTop::hasSucceeded).stream()
            .flatMap(top -> top.runs().stream())
            .map(ExecutedTop.Run::xt)
            .toList();
    var shown = evidenceOf(block, receipts);
    return new BlockRead(
        BlockBuilder.block(block, isTooLarge(block, shown) ? evidence.withoutTop(block) : shown),
        xts);
  }

  /** Returns the state that each transaction of a block reads and writes, and names its xT. */
  CommandResponse trace(L2Block block) {
    var payload = BlockBuilder.payload(block);
    var top = topOf(block);
    var deposits = Deposit.countIn(payload.block().transactions());
    var all = client.footprints(payload, Set.of(coordinator.mailbox(), coordinator.address()));
    var named = new ArrayList<Footprint>();
    for (var i = 0; i < all.size(); i++) {
      var index = deposits + i;
      var each = all.get(i);
      // Skip the coordinator's transaction that closes the mailbox after the last xT.
      if (top.filter(it -> it.end() == index + 1).isEmpty()) {
        named.add(
            new Footprint(
                each.transaction(),
                each.sender(),
                top.flatMap(it -> it.xtAt(index)),
                each.reads(),
                each.writes()));
      }
    }
    return new Traced(named);
  }

  Optional<ExecutedTop> topOf(L2Block block) {
    return topOf(BlockBuilder.payload(block), block.evidence().receipts());
  }

  Optional<ExecutedTop> topOf(Payload block, List<Bytes> receipts) {
    return topOf(block, receipts, Deposit.countIn(block.block().transactions()));
  }

  Optional<ExecutedTop> topOf(Payload block, List<Bytes> receipts, int start) {
    var decoded = receipts.stream().map(BlockBuilder::receipt).toList();
    return ExecutedTop.read(
        coordinator.chain(), coordinator.mailbox(), block.block().transactions(), decoded, start);
  }

  /**
   * Collects the receipts up to the last mailbox event, and proofs of the changed mailbox roots.
   */
  BlockEvidence evidenceOf(Payload block, List<Bytes> receipts) {
    var peers = new TreeSet<ChainId>();
    var end = 0;
    for (var i = 0; i < receipts.size(); i++) {
      var receipt = BlockBuilder.receipt(receipts.get(i));
      for (var event :
          ExecutedTop.eventsOf(coordinator.chain(), coordinator.mailbox(), receipt).toList()) {
        end = i + 1;
        peers.addAll(event.peers());
      }
    }
    // The block may have no mailbox event after all, because its logs bloom can give false
    // positives.
    return end == 0
        ? evidence.withoutTop(block)
        : evidence.withTop(block, receipts, end, MailboxLayout.provenSlots(peers));
  }

  static boolean isTooLarge(Payload block, BlockEvidence shown) {
    return !shown.receipts().isEmpty()
        && shown.sizeWith(block.block().encoded(), block.requests()) > BlockLimits.MAX_BYTES;
  }
}
