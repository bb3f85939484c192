package network.superblock.relayer.domain.relay;

import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.domain.terms.FeeOffer;

/**
 * A request's offer for an xT. The three ways of sending differ only in this.
 *
 * @param fee what an order pays; empty for a transaction, for which the sponsor pays
 * @param chains the rollups that its xT is known to use before a simulation
 * @param quote what could replace its simulation
 */
public record Authorization(
    Optional<FeeOffer> fee, Set<ChainId> chains, SkipRule.Quote quote, Payload payload) {

  /**
   * The data that is stored with a request, for its next xT and for its report. An empty part
   * leaves the stored one as it is.
   *
   * @param request a signed order as JSON, or a raw transaction
   * @param spender the address of an order's contract
   * @param summary the amounts of a signed order
   */
  public record Payload(Bytes request, Bytes spender, Bytes summary) {

    public static final Payload NONE = new Payload(Bytes.EMPTY, Bytes.EMPTY, Bytes.EMPTY);
  }
}
