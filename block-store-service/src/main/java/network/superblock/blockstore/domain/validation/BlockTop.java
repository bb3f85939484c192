package network.superblock.blockstore.domain.validation;

import static network.superblock.blockstore.domain.validation.InvalidBlockException.require;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxEvent.Begun;
import network.superblock.protocol.mailbox.MailboxEvent.Ended;
import network.superblock.protocol.message.XtRequest;

/**
 * Parses the xTs at the start of a block: a {@code begin} call and a leg for each, then one {@code
 * end} call. Identifies these mailbox calls by their logs and not by calldata, because anyone can
 * send the same calldata, but only the coordinator's calls succeed and emit logs.
 */
final class BlockTop {

  private final ExpectedBlock expected;
  private final List<BlockTransaction> transactions;
  private final XtMessages messages;
  private int next;

  private BlockTop(ExpectedBlock expected, List<BlockTransaction> transactions) {
    this.expected = expected;
    this.transactions = transactions;
    this.messages = new XtMessages(expected);
  }

  /** Checks that the top holds exactly the expected xTs, in order, and returns their messages. */
  static XtMessages messages(ExpectedBlock expected, List<BlockTransaction> transactions)
      throws InvalidBlockException {
    var top = new BlockTop(expected, transactions);
    top.read();
    return top.messages;
  }

  /**
   * Returns the index of the first transaction after a block's xTs and the call that closes the
   * mailbox; 0 if no xTs are expected.
   */
  static long end(ExpectedBlock expected, List<Bytes> transactions) {
    var xts = expected.xts();
    if (xts.isEmpty()) {
      return 0;
    }
    var deposits = transactions.stream().takeWhile(BlockTransaction::isDeposit).count();
    var legs = xts.stream().mapToLong(xt -> xt.transactionsOn(expected.chain()).size()).sum();
    return Math.min(transactions.size(), deposits + xts.size() + legs + 1);
  }

  private void read() throws InvalidBlockException {
    while (next < transactions.size() && transactions.get(next).isDeposit()) {
      next++;
    }
    requireOthers(transactions.subList(0, next));
    for (var bundle : expected.bundles().entrySet()) {
      var accesses = new ArrayList<List<MailboxAccess>>();
      for (var xt : bundle.getValue().xts()) {
        accesses.add(leg(xt));
      }
      messages.add(bundle.getKey(), bundle.getValue(), accesses);
    }
    if (!expected.xts().isEmpty()) {
      requireCall(new Ended(), BlockFault.STRAY_COORDINATOR_CALL);
    }
    requireOthers(transactions.subList(next, transactions.size()));
  }

  private void requireCall(MailboxEvent call, BlockFault otherwise) throws InvalidBlockException {
    require(
        next < transactions.size() && transactions.get(next).events().equals(List.of(call)),
        otherwise,
        "transaction " + next + " is not " + call.text());
    next++;
  }

  private void requireBegin(Begun begin) throws InvalidBlockException {
    var events = next < transactions.size() ? transactions.get(next).events() : List.of();
    if (events.size() == 1 && events.getFirst() instanceof Begun(var xt, var partners)) {
      require(
          !xt.equals(begin.xt()) || partners.equals(begin.partners()),
          BlockFault.WRONG_MAILBOX,
          "the begin of xT " + xt + " does not name exactly its partners");
    }
    requireCall(begin, BlockFault.MISSING_XT);
  }

  /**
   * Checks that the block's next transactions are the coordinator's call that opens the mailbox for
   * this xT, and then the xT's leg. Returns the leg's mailbox reads and writes.
   */
  private List<MailboxAccess> leg(XtRequest xt) throws InvalidBlockException {
    var id = xt.id();
    requireBegin(Begun.of(xt, expected.chain()));
    var accesses = new ArrayList<MailboxAccess>();
    for (var own : xt.transactionsOn(expected.chain())) {
      require(
          next < transactions.size() && transactions.get(next).signed().equals(own),
          BlockFault.MISSING_XT,
          "transaction " + next + " is not the next one of xT " + id);
      var transaction = transactions.get(next);
      require(
          transaction.succeeded(),
          BlockFault.FAILED_XT_TRANSACTION,
          "transaction " + next + " of xT " + id + " failed");
      for (var event : transaction.events()) {
        if (!(event instanceof MailboxAccess access)) {
          throw strayCall(event);
        }
        accesses.add(access);
      }
      require(
          transaction.resets().isEmpty(),
          BlockFault.STRAY_COORDINATOR_CALL,
          "xT " + id + " resets roots");
      next++;
    }
    return accesses;
  }

  private void requireOthers(List<BlockTransaction> others) throws InvalidBlockException {
    var legs = new HashSet<Bytes>();
    for (var xt : expected.xts()) {
      legs.addAll(xt.transactionsOn(expected.chain()));
    }
    for (var other : others) {
      require(
          !legs.contains(other.signed()),
          BlockFault.STRAY_XT_TRANSACTION,
          "a transaction of an xT is in the wrong position");
      for (var peer : other.resets()) {
        messages.reset(peer);
      }
      for (var event : other.events()) {
        if (!(event instanceof MailboxAccess)) {
          throw strayCall(event);
        }
        throw new InvalidBlockException(
            BlockFault.STRAY_MESSAGE, event.text() + " is outside the xTs");
      }
    }
  }

  private static InvalidBlockException strayCall(MailboxEvent event) {
    return new InvalidBlockException(
        BlockFault.STRAY_COORDINATOR_CALL, event.text() + " is in the wrong position");
  }
}
