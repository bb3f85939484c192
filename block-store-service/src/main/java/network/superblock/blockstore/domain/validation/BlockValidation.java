package network.superblock.blockstore.domain.validation;

import static network.superblock.blockstore.domain.validation.InvalidBlockException.require;
import static network.superblock.blockstore.domain.validation.InvalidBlockException.requireEqual;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.PairChanges;

/**
 * Checks a block's header and xTs against the receipts and mailbox storage proofs that its
 * sequencer attaches. Does not execute the block, so it cannot verify the state transition. See
 * docs/spec/block-store.md, "Verdicts".
 */
public final class BlockValidation implements BlockCheck {

  private final Address mailbox;
  private final SlotSchedule schedule;

  /** Creates a validator for the blocks of a rollup with the given mailbox address. */
  public BlockValidation(Address mailbox, SlotSchedule schedule) {
    this.mailbox = mailbox;
    this.schedule = schedule;
  }

  @Override
  public BlockValidity check(ExpectedBlock expected, L2Block block) {
    try {
      requireXts(expected, block);
      var ethereum = decoded(block);
      requireHeader(expected, block, ethereum);
      var transactions = transactions(expected, block, ethereum);
      var messages = BlockTop.messages(expected, transactions);
      var roots = messages.roots();
      var begins =
          mayHideBegin(expected, block, ethereum)
              ? OptionalInt.of(expected.xts().size())
              : OptionalInt.empty();
      var proven = toProve(expected, messages);
      var evidence =
          expected.kind() == RollupKind.OP_STACK
              ? MailboxProofs.reduced(block.evidence(), proven, begins)
              : block.evidence();
      MailboxProofs.requireState(proven, begins, mailbox, ethereum.header(), evidence);
      var head = headOf(block, ethereum, roots);
      return new Valid(
          head, messages.digests(), new PairChanges(messages.reset(), new TreeSet<>()));
    } catch (InvalidBlockException invalid) {
      return invalid.toValidity();
    }
  }

  @Override
  public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    try {
      var ethereum = decoded(block);
      requireHeader(expected, block, ethereum);
      var known = expected.parent().mailbox().pairs().keySet();
      var noTop =
          new ExpectedBlock(
              expected.chain(), expected.parent(), new TreeMap<>(), expected.latest());
      var events =
          transactions(noTop, block, ethereum).stream()
              .flatMap(each -> each.events().stream())
              .toList();
      var disturbed = new TreeSet<>(showsAllEvents(block, ethereum, events) ? Set.of() : known);
      for (var event : events) {
        for (var peer : event.peers()) {
          if (known.contains(peer) || disturbed.size() < XtMessages.MAX_UNKNOWN_PEERS) {
            disturbed.add(peer);
          }
        }
      }
      var head = headOf(block, ethereum, MailboxRoots.EMPTY);
      return new Valid(head, new TreeMap<>(), new PairChanges(new TreeSet<>(), disturbed));
    } catch (InvalidBlockException invalid) {
      return invalid.toValidity();
    }
  }

  /** Converts a block to a chain head, without verifying the sequencer's signature again. */
  private static ChainHead headOf(L2Block block, EthereumBlock ethereum, MailboxRoots roots) {
    var timestamp = ethereum.header().timestamp();
    return new ChainHead(block.number(), block.hash(), timestamp, roots, block.head());
  }

  /**
   * Returns true if the receipts that the sequencer sent with the block provably contain all of the
   * block's mailbox events. A sequencer may omit later receipts.
   */
  private boolean showsAllEvents(L2Block block, EthereumBlock ethereum, List<MailboxEvent> events) {
    if (block.evidence().receipts().size() == ethereum.transactions().size()
        || !ethereum.header().mayHaveLog(mailbox, MailboxEvent.BEGUN)) {
      return true;
    }
    var begins =
        OptionalInt.of((int) events.stream().filter(MailboxEvent.Begun.class::isInstance).count());
    try {
      var evidence = MailboxProofs.reduced(block.evidence(), MailboxRoots.EMPTY, begins);
      MailboxProofs.requireState(MailboxRoots.EMPTY, begins, mailbox, ethereum.header(), evidence);
      return events.isEmpty() || events.getLast() instanceof MailboxEvent.Ended;
    } catch (InvalidBlockException _) {
      return false;
    }
  }

  /**
   * Returns the mailbox roots that need a storage proof: the roots for each rollup that shares one
   * of the block's xTs.
   */
  private static MailboxRoots toProve(ExpectedBlock expected, XtMessages messages) {
    var roots = new TreeMap<>(messages.roots().pairs());
    roots.keySet().retainAll(expected.peers());
    return new MailboxRoots(roots);
  }

  private static void requireXts(ExpectedBlock expected, L2Block block)
      throws InvalidBlockException {
    var due = expected.xts().stream().map(XtRequest::id).toList();
    if (due.equals(block.includedXts())) {
      return;
    }
    for (var xt : block.includedXts()) {
      require(
          due.contains(xt), BlockFault.NOT_DECIDED, "xT " + xt + " does not belong in the block");
    }
    requireEqual(due, block.includedXts(), BlockFault.MISSING_XT);
  }

  private static EthereumBlock decoded(L2Block block) throws InvalidBlockException {
    try {
      return EthereumBlock.decode(block.block());
    } catch (MalformedRlpException malformed) {
      throw new InvalidBlockException(BlockFault.MALFORMED_BLOCK, malformed.reason());
    }
  }

  private void requireHeader(ExpectedBlock expected, L2Block block, EthereumBlock ethereum)
      throws InvalidBlockException {
    var header = ethereum.header();
    var parent = expected.parent();
    requireEqual(block.hash(), header.hash(), BlockFault.WRONG_HASH);
    requireEqual(parent.number().next(), block.number(), BlockFault.WRONG_NUMBER);
    requireEqual(parent.number().next(), header.number(), BlockFault.WRONG_NUMBER);
    requireEqual(parent.hash(), block.parentHash(), BlockFault.WRONG_PARENT);
    requireEqual(parent.hash(), header.parentHash(), BlockFault.WRONG_PARENT);
    requireTime(expected, block, header.timestamp());
    requireEqual(
        ethereum.transactionsRoot(), header.transactionsRoot(), BlockFault.WRONG_TRANSACTIONS_ROOT);
  }

  private void requireTime(ExpectedBlock expected, L2Block block, Instant timestamp)
      throws InvalidBlockException {
    var parent = expected.parent().timestamp();
    require(
        timestamp.isAfter(parent),
        BlockFault.WRONG_TIMESTAMP,
        timestamp + " is not later than its parent's " + parent);
    require(
        !timestamp.isAfter(expected.latest()),
        BlockFault.FROM_THE_FUTURE,
        timestamp + " is later than " + expected.latest());
    requireEqual(schedule.slotAt(timestamp), block.slot(), BlockFault.WRONG_SLOT);
  }

  /**
   * Returns true if the sequencer omitted the receipt of a transaction that may have opened the
   * mailbox for an xT. Such a transaction could hide mailbox reads and writes from the validator.
   */
  private boolean mayHideBegin(ExpectedBlock expected, L2Block block, EthereumBlock ethereum) {
    return block.evidence().receipts().size() < ethereum.transactions().size()
        && (!expected.xts().isEmpty() || ethereum.header().mayHaveLog(mailbox, MailboxEvent.BEGUN));
  }

  private List<BlockTransaction> transactions(
      ExpectedBlock expected, L2Block block, EthereumBlock ethereum) throws InvalidBlockException {
    var receipts = block.evidence().receipts();
    var transactions = ethereum.transactions();
    require(
        receipts.size() >= BlockTop.end(expected, transactions)
            && receipts.size() <= transactions.size()
            && receipts.stream().noneMatch(Bytes::isEmpty),
        BlockFault.MALFORMED_RECEIPTS,
        receipts.size() + " receipts of " + transactions.size() + " transactions");
    if (!receipts.isEmpty()) {
      var root =
          OrderedRoot.ofFirst(receipts, transactions.size(), block.evidence().laterReceipts());
      require(
          root.isPresent(),
          BlockFault.MALFORMED_RECEIPTS,
          "the proof of the receipts has the wrong length");
      requireEqual(
          root.orElseThrow(), ethereum.header().receiptsRoot(), BlockFault.WRONG_RECEIPTS_ROOT);
    }
    var mined = new ArrayList<BlockTransaction>();
    for (var i = 0; i < transactions.size(); i++) {
      mined.add(
          i < receipts.size()
              ? mined(block.chain(), transactions.get(i), receipts.get(i))
              : BlockTransaction.withoutReceipt(transactions.get(i)));
    }
    return mined;
  }

  private BlockTransaction mined(ChainId chain, Bytes transaction, Bytes encoded)
      throws InvalidBlockException {
    try {
      var receipt = Receipt.decode(encoded);
      var events = new ArrayList<MailboxEvent>();
      var resets = new ArrayList<ChainId>();
      for (var log : receipt.logs()) {
        if (log.contract().equals(mailbox)) {
          MailboxEvent.read(chain, log.topics(), log.data()).ifPresent(events::add);
          MailboxEvent.resetPeer(log.topics()).ifPresent(resets::add);
        }
      }
      return new BlockTransaction(transaction, receipt.succeeded(), events, resets);
    } catch (MalformedRlpException malformed) {
      throw new InvalidBlockException(BlockFault.MALFORMED_RECEIPTS, malformed.reason());
    } catch (MalformedAbiException malformed) {
      throw new InvalidBlockException(BlockFault.STRAY_MESSAGE, malformed.reason());
    }
  }
}
