package network.superblock.api.xt;

import static network.superblock.api.xt.UnsignedXt.require;
import static network.superblock.api.xt.UnsignedXt.requireRange;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.LegBudget;
import org.jspecify.annotations.Nullable;

/**
 * What a simulation has measured for calls of one shape: the same rollup, contracts, functions and
 * calldata sizes. Send it back unchanged to have such calls prepared without a simulation.
 *
 * @param chainId the rollup of the calls
 * @param calls in the order in which they run; only the last one uses the mailbox
 * @param inbox the size of each message that the calls' leg receives, in bytes
 * @param addedLegs the legs that execute the last call's cross-rollup calls
 */
public record XtQuote(
    ChainId chainId, List<QuotedCall> calls, List<Integer> inbox, List<AddedLeg> addedLegs) {

  /** The most legs that the queue adds to an xT. */
  public static final int MAX_ADDED_LEGS = 8;

  private static final int SELECTOR_SIZE = 4;

  /**
   * The gas of one transaction, without the 6,200 that the binding adds.
   *
   * @param limit a gas limit that was enough in every simulation
   * @param used the least gas that a simulation has used
   */
  public record QuotedGas(long limit, long used) {
    public QuotedGas {
      requireRange(used, SimulatedLeg.MIN_GAS, LegBudget.GAS_LIMITS, "used");
      requireRange(limit, used, LegBudget.GAS_LIMITS, "limit");
    }
  }

  /**
   * The shape and the gas of one call.
   *
   * @param to the account that it calls
   * @param selector the first four bytes of its calldata
   * @param size the size of its calldata, in bytes
   * @param gas what it needs
   */
  public record QuotedCall(Address to, Bytes selector, int size, QuotedGas gas) {
    public QuotedCall {
      require(to, "to");
      require(selector, "selector");
      require(gas, "gas");
    }

    /** Describes a call with this recipient and calldata. */
    public static QuotedCall of(Address to, Bytes data, QuotedGas gas) {
      return new QuotedCall(
          to, data.slice(0, Math.min(SELECTOR_SIZE, data.size())), data.size(), gas);
    }

    /** Returns whether a call has this shape. One with an EIP-7702 authorization has none. */
    public boolean fits(UnsignedCall call) {
      return call.to() != null
          && call.authorizations().isEmpty()
          && equals(of(call.to(), call.input(), gas));
    }
  }

  /**
   * A leg with one transaction, which executes incoming cross-rollup calls.
   *
   * @param chainId its rollup
   * @param callers the rollup that each incoming call is from, in order
   * @param origin the rollup of the order whose minimum this leg checks; absent if it checks none
   * @param inbox the size of each message that the leg receives, in bytes
   * @param gas what its transaction needs
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record AddedLeg(
      ChainId chainId,
      List<ChainId> callers,
      @Nullable ChainId origin,
      List<Integer> inbox,
      QuotedGas gas) {
    public AddedLeg {
      require(chainId, "chainId");
      requireList(callers, 1, InboxLimits.MAX_MESSAGES, "callers");
      requireInbox(inbox);
      require(gas, "gas");
    }
  }

  public XtQuote {
    require(chainId, "chainId");
    requireList(calls, 1, UnsignedXt.MAX_CALLS, "calls");
    requireInbox(inbox);
    requireList(addedLegs, 1, MAX_ADDED_LEGS, "addedLegs");
    var others = addedLegs.stream().map(AddedLeg::chainId).filter(it -> !it.equals(chainId));
    if (others.distinct().count() < addedLegs.size()) {
      throw new IllegalArgumentException("addedLegs must each have a rollup of their own");
    }
  }

  private static void requireInbox(List<Integer> sizes) {
    requireList(sizes, 0, InboxLimits.MAX_MESSAGES, "inbox");
    if (sizes.stream().anyMatch(size -> size < 0)
        || sizes.stream().mapToLong(size -> size).sum() > InboxLimits.MAX_BYTES) {
      throw new IllegalArgumentException("inbox is out of range: " + InboxLimits.TEXT);
    }
  }

  private static void requireList(List<?> list, int least, int most, String field) {
    require(list, field);
    list.forEach(entry -> require(entry, field));
    requireRange((long) list.size(), least, most, "the length of " + field);
  }
}
