package network.superblock.relayer.orders;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.XtSigner;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.XtRequest;

/** Writes the calls of an order's xT, and signs what the queue has prepared for them. */
public final class OrderSigner {

  private final Address mailbox;
  private final XtSigner signer;

  public OrderSigner(Address mailbox, List<SigningKey> keys, Wei maxCost, InstantSource clock) {
    this.mailbox = mailbox;
    this.signer = new XtSigner(mailbox, keys, clock).withMaxFee(maxCost);
  }

  /**
   * Returns the unsigned xT that executes an order on its source rollup. The queue adds the legs on
   * other rollups when it prepares the xT.
   */
  public UnsignedXt calls(AuthorizedOrder order, Address sender, Instant deadline) {
    var calls = List.of(UnsignedCall.of(sender, order.contracts().orders(), order.execution()));
    return new UnsignedXt(
        List.of(new UnsignedLeg(order.chainId(), calls)), deadline.getEpochSecond(), sender);
  }

  /**
   * Returns an order's xT with a tip per gas that is a third higher on its own rollup. The queue
   * cannot do that, because it gives a named tip to all rollups, whose costs may be far lower.
   */
  public PreparedXt withHigherTip(PreparedXt prepared) {
    var legs = requireNonNull(prepared.legs());
    var named = requireNonNull(prepared.binding());
    var order = legs.getFirst().transactions().getLast();
    var parts =
        legs.stream()
            .flatMap(leg -> leg.transactions().stream())
            .map(it ->
                unbound(it, it.equals(order) ? Math.ceilDiv(it.maxPriorityFeePerGas(), 3) : 0))
            .toList();
    var deadline = Instant.ofEpochSecond(named.deadline());
    var binding = XtBinding.of(new NetworkId(named.networkId()), deadline, parts);
    return new PreparedXt(
        true,
        null,
        new PreparedXt.Binding(named.networkId(), binding.hash(), named.deadline()),
        legs.stream().map(leg -> bound(leg, parts, binding)).toList(),
        prepared.unsafeAlone(),
        prepared.quote(),
        prepared.reused());
  }

  private static XtBinding.Unsigned unbound(PreparedTransaction it, long raise) {
    var body =
        Transaction.call(
            it.nonce(),
            requireNonNull(it.gas()),
            Wei.of(it.maxFeePerGas() + raise),
            Wei.of(it.maxPriorityFeePerGas() + raise),
            Address.fromHex(requireNonNull(it.to())),
            it.data());
    return new XtBinding.Unsigned(it.chainId(), Address.fromHex(it.from()), body);
  }

  private PreparedLeg bound(PreparedLeg leg, List<XtBinding.Unsigned> parts, XtBinding binding) {
    var transactions =
        parts.stream()
            .filter(it -> it.chain().equals(leg.chainId()))
            .map(it ->
                PreparedTransaction.of(
                    it.chain(),
                    it.sender(),
                    binding.attachTo(it.body(), mailbox),
                    PreparedXt.Format.STANDARD));
    return new PreparedLeg(leg.chainId(), transactions.toList(), leg.results());
  }

  public XtRequest sign(UnsignedXt calls, PreparedXt prepared) {
    return signer.sign(calls, prepared);
  }
}
