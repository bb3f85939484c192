package network.superblock.simulator.ethereum;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;
import network.superblock.sequencer.domain.client.BuiltBlock;

/**
 * A block with what its execution came to. Its hash commits to everything else, and stands for the
 * block's bytes on the wire.
 *
 * @param top its xTs, in order
 * @param isSound whether it follows from its parent by the rules, as a verifying client finds
 */
public record ExecutedBlock(
    ChainId chain,
    BlockRef ref,
    Hash32 parentHash,
    Instant timestamp,
    List<Bytes> transactions,
    List<ExecutedXt> top,
    State after,
    boolean isSound) {

  public ExecutedBlock {
    transactions = List.copyOf(transactions);
    top = List.copyOf(top);
  }

  /**
   * An xT of which every transaction succeeded.
   *
   * @param accesses what it did to the mailbox
   */
  public record ExecutedXt(XtId xt, List<MailboxAccess> accesses) {

    public ExecutedXt {
      accesses = List.copyOf(accesses);
    }
  }

  /** The rollup's first block, in which nothing stands. */
  public static ExecutedBlock genesis(ChainId chain, Instant timestamp) {
    var ref =
        new BlockRef(
            new BlockNumber(0), Hash32.of(Keccak256.hash(chain.toString().getBytes(UTF_8))));
    return new ExecutedBlock(
        chain, ref, Hash32.ZERO, timestamp, List.of(), List.of(), State.GENESIS, true);
  }

  public Hash32 hash() {
    return ref.hash();
  }

  /** The xTs that it holds, in order. */
  public List<XtId> xts() {
    return top.stream().map(ExecutedXt::xt).toList();
  }

  public BlockNumber number() {
    return ref.number();
  }

  /** What the client hands out. */
  BuiltBlock built() {
    return new BuiltBlock(ref, parentHash, timestamp, ref.hash().bytes(), List.of(), evidence());
  }

  /** A vote takes its roots from here. Nobody checks a proof, so there is none. */
  private BlockEvidence evidence() {
    if (top.isEmpty()) {
      return BlockEvidence.NONE;
    }
    var slots = new ArrayList<StorageProof>();
    after
        .mailbox()
        .pairs()
        .forEach((peer, roots) -> {
          slots.add(new StorageProof(MailboxLayout.inboxRoot(peer), roots.inbox(), List.of()));
          slots.add(new StorageProof(MailboxLayout.outboxRoot(peer), roots.outbox(), List.of()));
        });
    return new BlockEvidence(List.of(), List.of(), slots);
  }
}
