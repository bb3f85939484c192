package network.superblock.protocol.planning;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * A request to simulate a rollup's draft, and then a bundle's legs with their incoming messages.
 * The response has one {@link SimulatedLeg} for each of {@code legs}, without return data and logs.
 *
 * @param draft the xTs already committed for this block; their results are ignored
 * @param legs the bundle's legs, in order. A failing leg does not stop later ones
 */
public record BundleRound(
    ChainId chain, AnnouncedBlock block, List<SignedLeg> draft, List<SignedLeg> legs) {

  /**
   * One xT's leg in a request to simulate a bundle.
   *
   * @param partners the xT's other rollups
   * @param inbox the incoming messages that the mailbox's {@code begin} call delivers to the leg
   */
  public record SignedLeg(
      XtId xt, SortedSet<ChainId> partners, List<MailboxMessage> inbox, List<Bytes> transactions) {

    public SignedLeg {
      partners = Collections.unmodifiableSortedSet(new TreeSet<>(partners));
      inbox = List.copyOf(inbox);
      transactions = List.copyOf(transactions);
    }
  }

  public BundleRound {
    draft = List.copyOf(draft);
    legs = List.copyOf(legs);
  }
}
