package network.superblock.sequencer.domain.opstack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.Receipt;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;

/**
 * The top of an executed block, parsed from the mailbox events in its receipts.
 *
 * @param runs the execution of each leg, in block order
 * @param end the index of the first transaction after the top
 */
public record ExecutedTop(List<Run> runs, int end) {

  /**
   * One execution of an xT's leg in a block.
   *
   * @param begin the position in the block of the mailbox {@code begin} call that precedes the leg
   * @param leg the leg's transactions
   * @param failed the position in the leg of its first failed transaction, if any
   */
  public record Run(
      XtId xt, int begin, List<Bytes> leg, OptionalInt failed, List<MailboxAccess> accesses) {
    public Run {
      leg = List.copyOf(leg);
      accesses = List.copyOf(accesses);
    }

    /** Compares this re-execution of a leg with the original, and describes any difference. */
    public Optional<String> differenceFrom(Run first) {
      if (failed.isPresent()) {
        return Optional.of("transaction %d of its leg fails now".formatted(failed.getAsInt()));
      }
      return Digests.of(List.of(accesses)).equals(Digests.of(List.of(first.accesses)))
          ? Optional.empty()
          : Optional.of(
              "its leg has different messages now (%d, at first %d)"
                  .formatted(accesses.size(), first.accesses.size()));
    }
  }

  public ExecutedTop {
    runs = List.copyOf(runs);
  }

  /**
   * Parses a block's top, beginning at transaction index {@code start}. Returns empty unless the
   * top opens with a successful mailbox {@code begin} call and closes with a mailbox {@code end}
   * call.
   *
   * @param receipts a prefix of the block's receipts
   * @throws IllegalArgumentException if a mailbox log is malformed
   */
  public static Optional<ExecutedTop> read(
      ChainId chain, Address mailbox, List<Bytes> transactions, List<Receipt> receipts, int start) {
    var runs = new ArrayList<Run>();
    var index = start;
    while (index < receipts.size()
        && eventsOf(chain, mailbox, receipts.get(index)).findFirst().orElse(null)
            instanceof MailboxEvent.Begun(var xt, _)) {
      var begin = index++;
      var failed = OptionalInt.empty();
      var accesses = new ArrayList<MailboxAccess>();
      for (; index < receipts.size(); index++) {
        var events = eventsOf(chain, mailbox, receipts.get(index)).toList();
        if (!events.stream().allMatch(MailboxAccess.class::isInstance)) {
          break;
        }
        events.forEach(event -> accesses.add((MailboxAccess) event));
        if (failed.isEmpty() && !receipts.get(index).succeeded()) {
          failed = OptionalInt.of(index - begin - 1);
        }
      }
      runs.add(new Run(xt, begin, transactions.subList(begin + 1, index), failed, accesses));
    }
    var isEnded =
        index < receipts.size()
            && eventsOf(chain, mailbox, receipts.get(index))
                .anyMatch(MailboxEvent.Ended.class::isInstance);
    return runs.isEmpty() || !isEnded
        ? Optional.empty()
        : Optional.of(new ExecutedTop(runs, index + 1));
  }

  /**
   * Lists the mailbox's events in a receipt.
   *
   * @throws IllegalArgumentException if a mailbox log is malformed
   */
  public static Stream<MailboxEvent> eventsOf(ChainId chain, Address mailbox, Receipt receipt) {
    return receipt.logs().stream()
        .filter(log -> log.contract().equals(mailbox))
        .flatMap(log -> {
          try {
            return MailboxEvent.read(chain, log.topics(), log.data()).stream();
          } catch (MalformedAbiException e) {
            throw new IllegalArgumentException("the mailbox has logged a malformed event", e);
          }
        });
  }

  public boolean hasSucceeded() {
    return runs.stream().allMatch(run -> run.failed().isEmpty());
  }

  /** Returns the xT whose {@code begin} or leg is the transaction with this index in the block. */
  public Optional<XtId> xtAt(int index) {
    return runs.stream()
        .filter(run -> index >= run.begin() && index <= run.begin() + run.leg().size())
        .map(Run::xt)
        .findFirst();
  }
}
