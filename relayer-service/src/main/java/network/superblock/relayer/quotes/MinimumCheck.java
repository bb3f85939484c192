package network.superblock.relayer.quotes;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.api.order.UnsignedOrder.Minimum;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Revert;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;

/**
 * Checks the minimum of a signed order, whose simulated steps bypass {@code Orders}. As that
 * contract does, it reads the receiver's balance before and after the call that pays it.
 *
 * @param reader sends the calls that read the balance
 */
record MinimumCheck(QuoteCalls calls, Minimum minimum, Address reader) {

  /**
   * Simulates an order's steps again with reads of the balance, and returns why they miss the
   * minimum, if they do.
   *
   * @param steps the steps, of which the app's call is the last
   * @param prepared the legs that the queue has prepared for them
   */
  Optional<XtReason> objectionTo(
      List<UnsignedCall> steps,
      List<PreparedLeg> prepared,
      Function<List<UnsignedLeg>, PreparedXt> simulation) {
    var paying = legOfReceiver(prepared);
    if (paying.isEmpty()) {
      return objectionTo(BigInteger.ZERO);
    }
    var measured = simulation.apply(withReads(steps, paying.get()));
    if (!measured.wouldCommit()) {
      return Optional.of(requireNonNull(measured.reason()));
    }
    var results = legOfReceiver(requireNonNull(measured.legs())).orElseThrow().results().reversed();
    var before = balanceIn(results.get(2).returnData()).subtract(inputHeldByReceiver());
    return objectionTo(balanceIn(results.getFirst().returnData()).subtract(before));
  }

  /** Returns the reason with which {@code Orders} would revert if the receiver got this much. */
  Optional<XtReason> objectionTo(BigInteger gain) {
    if (gain.compareTo(minimum.atLeast()) >= 0) {
      return Optional.empty();
    }
    var error = OrdersContract.receivedTooLittle(gain.max(BigInteger.ZERO), minimum.atLeast());
    return Optional.of(
        OrderSimulation.failureOn(minimum.chainId(), Revert.of(error).text(), error));
  }

  private Optional<PreparedLeg> legOfReceiver(List<PreparedLeg> legs) {
    return legs.stream().filter(leg -> leg.chainId().equals(minimum.chainId())).findFirst();
  }

  private List<UnsignedLeg> withReads(List<UnsignedCall> steps, PreparedLeg paying) {
    var home = calls.order().chainId();
    if (paying.chainId().equals(home)) {
      return List.of(new UnsignedLeg(home, withReadsAroundLast(steps)));
    }
    var serve = paying.transactions().getLast();
    var call = UnsignedCall.of(reader, Address.fromHex(requireNonNull(serve.to())), serve.data());
    return List.of(
        new UnsignedLeg(home, steps),
        new UnsignedLeg(paying.chainId(), withReadsAroundLast(List.of(call))));
  }

  private List<UnsignedCall> withReadsAroundLast(List<UnsignedCall> leg) {
    var all = new ArrayList<>(leg);
    all.add(leg.size() - 1, read());
    all.add(read());
    return all;
  }

  private UnsignedCall read() {
    if (!minimum.token().equals(Address.ZERO)) {
      var query = TokenContract.balanceOf(minimum.receiver());
      return UnsignedCall.of(reader, minimum.token(), query.input());
    }
    // This creation code runs BALANCE for the receiver, and returns the result.
    var code = Bytes.fromHex("73" + minimum.receiver().bytes().toHex() + "315f5260205ff3");
    return new UnsignedCall(reader, null, null, code, null, null, null);
  }

  /** Returns the input that is in the receiver's balance only because it takes the steps itself. */
  private BigInteger inputHeldByReceiver() {
    var order = calls.order();
    return calls.isUsersOwn()
            && minimum.chainId().equals(order.chainId())
            && minimum.token().equals(order.token())
            && minimum.receiver().equals(order.user())
        ? order.amount()
        : BigInteger.ZERO;
  }

  /** Decodes a balance. A token without code, such as a wrapper before its creation, has none. */
  private static BigInteger balanceIn(Bytes output) {
    return new BigInteger(1, output.slice(0, Math.min(output.size(), AbiWord.SIZE)).toArray());
  }
}
