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
 * A request to simulate one leg of an xT once on its rollup's execution client.
 *
 * @param partners the xT's other rollups, which affect the leg's gas and required tips
 * @param inbox the mailbox messages that the other legs sent to this leg when last simulated
 * @param traced whether the client must trace the leg's calls, to detect a read of a missing
 *     message even if a contract catches the resulting revert
 */
public record Round(
    ChainId chain, SortedSet<ChainId> partners, List<MailboxMessage> inbox, boolean traced) {

  /**
   * Validates the request to simulate a leg.
   *
   * @throws IllegalArgumentException if the xT's other rollups or the messages to deliver are
   *     invalid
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
