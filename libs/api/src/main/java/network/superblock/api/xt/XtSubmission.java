package network.superblock.api.xt;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import org.jspecify.annotations.Nullable;

/**
 * A signed xT, as its user posts it.
 *
 * @param transactions the legs, in the order in which they were prepared or bound
 */
public record XtSubmission(List<SubmittedLeg> transactions) {

  /**
   * The signed transactions for one rollup.
   *
   * @param rawTransactions in the order in which they run, each encoded as for {@code
   *     eth_sendRawTransaction}
   */
  public record SubmittedLeg(ChainId chainId, List<Bytes> rawTransactions) {

    public SubmittedLeg {
      require(chainId, "chainId");
      require(rawTransactions, "rawTransactions");
      rawTransactions.forEach(raw -> require(raw, "rawTransactions"));
    }
  }

  public XtSubmission {
    require(transactions, "transactions");
    transactions.forEach(leg -> require(leg, "transactions"));
  }

  public static XtSubmission of(XtRequest xt) {
    var legs =
        xt.transactions().stream().map(leg -> new SubmittedLeg(leg.chain(), leg.transactions()));
    return new XtSubmission(legs.toList());
  }

  /** Throws if a required field of the JSON request is missing or null. */
  private static void require(@Nullable Object value, String field) {
    if (value == null) {
      throw new IllegalArgumentException(field + " is missing or null");
    }
  }
}
