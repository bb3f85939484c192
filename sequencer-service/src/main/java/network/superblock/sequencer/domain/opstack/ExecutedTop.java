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
 * The top of an executed block, as the mailbox's events in its receipts show it.
 *
 * @param runs one for each {@code begin} from the first transaction behind the deposits on
 * @param end counts the transactions up to and with the top's {@code end}
 */
public record ExecutedTop(List<Run> runs, int end) {

  /**
   * One run of an xT.
   *
   * @param begin the index of its {@code begin} in the block; its leg follows
   * @param leg its transactions
   * @param failed the index in {@code leg} of the first transaction that has failed
   */
  public record Run(
      XtId xt, int begin, List<Bytes> leg, OptionalInt failed, List<MailboxAccess> accesses) {
    public Run {
      leg = List.copyOf(leg);
      accesses = List.copyOf(accesses);
    }

    /** Says how this run differs from the xT's first one, in which all succeeded; empty if not. */
    public Optional<String> differenceFrom(Run first) {
      if (failed.isPresent()) {
        return Optional.of("transaction %d of its leg fails now".formatted(failed.getAsInt()));
      }
      return Digests.of(List.of(accesses)).equals(Digests.of(List.of(first.accesses)))
          ? Optional.empty()
          : Optional.of(
              "its leg has other messages now (%d, at first %d)"
                  .formatted(accesses.size(), first.accesses.size()));
    }
  }

  public ExecutedTop {
    runs = List.copyOf(runs);
  }

  /**
   * Reads the top that starts at {@code start}. It is empty if that transaction is no successful
   * {@code begin}, or if no {@code end} follows.
   *
   * @param receipts the block's first ones, in order
   * @throws IllegalArgumentException if a log of the mailbox is not what the contract logs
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
   * @throws IllegalArgumentException if a log of the mailbox is not what the contract logs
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

  /** Names the xT whose {@code begin} or leg is the transaction with this index in the block. */
  public Optional<XtId> xtAt(int index) {
    return runs.stream()
        .filter(run -> index >= run.begin() && index <= run.begin() + run.leg().size())
        .map(Run::xt)
        .findFirst();
  }
}
