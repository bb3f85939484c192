package network.superblock.xtqueue.admission;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.protocol.queue.CallerName;

/**
 * Says from whom an xT comes. See docs/policy/credit.md, "Strikes".
 *
 * @param namedOwners present if a known relayer has sent it: the order's user, or nobody
 */
public record XtOrigin(CallerName caller, Optional<List<Address>> namedOwners) {

  /** The log does not say who has sent an xT, so those that are rebuilt from it share a caller. */
  public static final XtOrigin UNKNOWN =
      new XtOrigin(new CallerName.IpAddress(""), Optional.empty());

  /** Returns whose credit and strikes count for the xT. */
  public List<Address> ownersOf(XtValidation.Passed xt) {
    return namedOwners.orElseGet(xt::signers);
  }
}
