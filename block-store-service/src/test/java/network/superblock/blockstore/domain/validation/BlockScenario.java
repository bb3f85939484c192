package network.superblock.blockstore.domain.validation;

import static network.superblock.protocol.block.SyntheticBlock.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;

/**
 * A valid block of two xTs and local transactions: the first xT reads one message and writes
 * another, the second has two transactions and writes one. A test corrupts a part of it.
 */
final class BlockScenario {

  static final MailboxMessage IN = message(PEER, CHAIN, "PONG", "in");
  static final MailboxMessage OUT = message(CHAIN, PEER, "PING", "out, longer than one whole word");
  static final MailboxMessage FURTHER = message(CHAIN, THIRD, "GO", "");

  // Positions in the body.
  static final int FIRST_BEGIN = 0;
  static final int FIRST_XT = 1;
  static final int SECOND_BEGIN = 2;
  static final int SECOND_XT = 3;
  static final int END = 5;
  static final int LOCAL = 6;
  static final int FAILED_LOCAL = 7;

  private static final PairRoots BEFORE =
      new PairRoots(Vectors.hash("inbox"), Vectors.hash("outbox"));

  final InstanceId firstInstance = new InstanceId(new Slot(3), new SequenceNumber(4));
  final InstanceId secondInstance = new InstanceId(new Slot(3), new SequenceNumber(6));
  final XtRequest first = xt(PEER, "first");
  final XtRequest second = xt(THIRD, "second a", "second b");
  final ChainHead parent =
      new ChainHead(
          new BlockNumber(40),
          Vectors.hash("parent"),
          SCHEDULE.genesis().plusSeconds(30),
          new MailboxRoots(new TreeMap<>(Map.of(PEER, BEFORE))));
  final SyntheticBlock block =
      new SyntheticBlock(parent)
          .holding(first, new Written(OUT), new Consumed(IN))
          .holding(second, new Written(FURTHER))
          .ended()
          .local("local")
          .add(transaction("failed local"), Receipts.failure());

  ExpectedBlock expected() {
    return new ExpectedBlock(
        CHAIN,
        parent,
        new TreeMap<>(Map.of(firstInstance, Bundle.of(first), secondInstance, Bundle.of(second))),
        parent.timestamp().plusSeconds(2));
  }

  static BlockValidity check(ExpectedBlock expected, L2Block block) {
    return new BlockValidation(MAILBOX, SCHEDULE).check(expected, block);
  }

  /** The block as sealed, checked. */
  BlockValidity check() {
    return check(expected(), block.seal());
  }

  /** What a checker must find in the block. */
  Valid valid() {
    var sealed = block.seal();
    var changed = new TreeMap<ChainId, PairRoots>();
    var begun = BEFORE.begun(first.id());
    changed.put(
        PEER,
        new PairRoots(
            MailboxHashChain.append(begun.inbox(), IN),
            MailboxHashChain.append(begun.outbox(), OUT)));
    var fresh = MailboxHashChain.append(Hash32.ZERO, second.id());
    changed.put(THIRD, new PairRoots(fresh, MailboxHashChain.append(fresh, FURTHER)));
    var ofFirst =
        new MailboxDigest(
            MailboxHashChain.append(Hash32.ZERO, OUT), MailboxHashChain.append(Hash32.ZERO, IN));
    var ofSecond = new MailboxDigest(MailboxHashChain.append(Hash32.ZERO, FURTHER), Hash32.ZERO);
    return new Valid(
        new ChainHead(sealed.number(), sealed.hash(), block.timestamp, new MailboxRoots(changed)),
        new TreeMap<>(
            Map.of(
                firstInstance, new Digests(new TreeMap<>(Map.of(PEER, List.of(ofFirst)))),
                secondInstance, new Digests(new TreeMap<>(Map.of(THIRD, List.of(ofSecond)))))));
  }

  /** Puts the body in this order of its present positions, receipts alike. */
  void reorder(Integer... order) {
    var transactions = Stream.of(order).map(block.transactions::get).toList();
    var receipts = Stream.of(order).map(block.receipts::get).toList();
    block.transactions = new ArrayList<>(transactions);
    block.receipts = new ArrayList<>(receipts);
  }
}
