package network.superblock.protocol.planning;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.queue.RequestLimits;

/**
 * Asks a rollup's planning node to run its leg of an xT once.
 *
 * @param partners the xT's other rollups, which change the leg's gas and the tips that it owes
 * @param inbox the messages that {@code begin} delivers: all that the partners last wrote to it
 * @param traced whether the node must also look into the calls, for a failed {@code read} that a
 *     contract has caught or has wrapped in an error of its own
 */
public record Round(
    ChainId chain, SortedSet<ChainId> partners, List<MailboxMessage> inbox, boolean traced) {

  /**
   * Checks the round.
   *
   * @throws IllegalArgumentException if no {@code begin} could deliver it
   */
  public Round {
    partners = Collections.unmodifiableSortedSet(new TreeSet<>(partners));
    inbox = List.copyOf(inbox);
    if (partners.contains(chain) || partners.size() >= RequestLimits.MAX_CHAINS) {
      throw new IllegalArgumentException(
          "an xT has at most " + RequestLimits.MAX_CHAINS + " different chains");
    }
    if (!InboxLimits.allow(inbox)) {
      throw new IllegalArgumentException(InboxLimits.TEXT);
    }
  }
}
