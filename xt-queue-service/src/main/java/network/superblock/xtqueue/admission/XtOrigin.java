package network.superblock.xtqueue.admission;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.protocol.queue.CallerName;

/**
 * Identifies who submitted an xT. See docs/policy/reputation.md, "Penalties".
 *
 * @param namedOwners the users for whom a trusted relayer submitted the xT, if it did. Their
 *     reputation then counts instead of the signers'
 */
public record XtOrigin(CallerName caller, Optional<List<Address>> namedOwners) {

  /** The placeholder submitter of xTs recovered from Kafka, which does not record submitters. */
  public static final XtOrigin UNKNOWN =
      new XtOrigin(new CallerName.IpAddress(""), Optional.empty());

  /** Returns the accounts whose reputation and penalties apply to the xT. */
  public List<Address> ownersOf(XtValidation.Passed xt) {
    return namedOwners.orElseGet(xt::signers);
  }
}
