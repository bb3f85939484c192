package network.superblock.blockstore;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Vectors;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;

/** A rollup whose sequencer makes valid blocks, one on the other. */
final class TestRollup {

  private final ChainId chain;
  private final ChainHead anchor;
  private final Address mailbox;
  private ChainHead head;

  TestRollup(ChainId chain) {
    this(
        chain,
        new ChainHead(
            new BlockNumber(0),
            Vectors.hash("genesis of " + chain),
            SyntheticBlock.SCHEDULE.genesis(),
            MailboxRoots.EMPTY),
        SyntheticBlock.MAILBOX);
  }

  TestRollup(ChainId chain, ChainHead anchor, Address mailbox) {
    this.chain = chain;
    this.anchor = anchor;
    this.mailbox = mailbox;
    this.head = anchor;
  }

  ChainId chain() {
    return chain;
  }

  /** The registered block, where the network begins to follow the rollup. */
  ChainHead anchor() {
    return anchor;
  }

  Address mailbox() {
    return mailbox;
  }

  ChainHead head() {
    return head;
  }

  /** A block on the head. */
  SyntheticBlock next() {
    return new SyntheticBlock(chain, head);
  }

  /** Makes the block the head. */
  L2Block adopt(SyntheticBlock block) {
    head = block.asParent();
    return block.seal();
  }

  /** A new head that differs from others by a local transaction. */
  L2Block moveOn(String local) {
    return adopt(next().local(local));
  }

  /** An xT with one transaction on each of the two. */
  static XtRequest xt(String name, TestRollup one, TestRollup other) {
    return SyntheticBlock.xt(one.chain, other.chain, name);
  }
}
