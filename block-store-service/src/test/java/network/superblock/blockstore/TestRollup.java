package network.superblock.blockstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;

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
    return new SyntheticBlock(chain, head).withCode(MailboxContract.codeHash(TestL1.OWNER));
  }

  /** Makes the block the head. */
  L2Block adopt(SyntheticBlock block) {
    head = block.asParent();
    return block.seal();
  }

  /** Abandons the blocks above an earlier head. */
  void rewindTo(ChainHead common) {
    head = common;
  }

  /** A new head that differs from others by a local transaction. */
  L2Block moveOn(String local) {
    return adopt(next().local(local));
  }

  /** An xT with one transaction on each of the two. */
  static XtRequest xt(String name, TestRollup one, TestRollup other) {
    return builder(name, one, other, one.head.timestamp().plus(XtBinding.MAX_LIFETIME)).sign();
  }

  static XtBuilder builder(String name, TestRollup one, TestRollup other, Instant deadline) {
    var key = SigningKey.fromHex("46".repeat(32));
    var data = Bytes.of(name.getBytes(UTF_8));
    var call = Transaction.call(0, 100_000, Wei.of(2), Wei.of(1), key.address(), data);
    return new XtBuilder(TestNetwork.ID, one.mailbox, deadline)
        .add(one.chain, key, call)
        .add(other.chain, key, call);
  }
}
