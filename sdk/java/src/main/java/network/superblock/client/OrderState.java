package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** Finds out what has become of an order, from its rollup rather than from the relayer. */
final class OrderState {

  private static final Hash32 ORDER_EXECUTED =
      hashOf("OrderExecuted(address,uint256,address,bytes)");
  private static final Bytes NONCE_BITMAP =
      hashOf("nonceBitmap(address,uint256)").bytes().slice(0, 4);
  private static final Bytes INVALID_NONCE = hashOf("InvalidNonce()").bytes().slice(0, 4);

  private OrderState() {}

  /** Returns the exception that says whether a refused order has run, can run, or has expired. */
  static RuntimeException afterRefusal(
      NodeClient rollup, SignedOrder signed, ApiException.Refused refusal) {
    var reason = refusal.problem().reason();
    if (reason != null && Objects.equals(reason.revertData(), INVALID_NONCE)) {
      return new XtException.NonceUsed();
    }
    var seconds = signed.permit().deadline().min(BigInteger.valueOf(Instant.MAX.getEpochSecond()));
    var deadline = Instant.ofEpochSecond(seconds.longValue());
    try {
      // The time is read first. A nonce that is unused after the deadline stays unused.
      var hasExpired = rollup.time().isAfter(deadline);
      if (isNonceUsed(rollup, signed.user(), signed.permit().nonce())) {
        return new XtException.NonceUsed();
      }
      return hasExpired ? refusal : new ApiException.OrderRefused(refusal, deadline);
    } catch (NodeException _) {
      return new ApiException.OrderRefused(refusal, deadline);
    }
  }

  /** Returns whether Permit2 has consumed a user's nonce. */
  static boolean isNonceUsed(NodeClient rollup, Address user, BigInteger nonce) {
    var call = NONCE_BITMAP.toHex() + wordOf(user) + "%064x".formatted(nonce.shiftRight(8));
    var bitmap =
        rollup.simulate(
            Address.ZERO, Permit2.ADDRESS, Bytes.fromHex(call), DefaultBlockParameterName.LATEST);
    return new BigInteger(1, bitmap.toArray()).testBit(nonce.intValue() & 0xff);
  }

  /** Returns the first three topics of an order's {@code OrderExecuted} event. */
  static List<Hash32> topicsOf(Address user, BigInteger nonce) {
    return List.of(
        ORDER_EXECUTED, Hash32.fromHex(wordOf(user)), Hash32.fromHex("%064x".formatted(nonce)));
  }

  /** Returns whether an xT's logs hold an order's event. If they are cut, the receipt decides. */
  static boolean hasRunIn(NodeClient rollup, SignedOrder signed, XtReport xt) {
    var legs = xt.results();
    return legs != null
        && legs.stream()
            .filter(leg -> leg.chainId().equals(signed.chainId()))
            .flatMap(leg -> leg.transactions().stream())
            .anyMatch(it ->
                it.logs().stream().anyMatch(log -> isEventOf(signed, log.address(), log.topics()))
                    || (it.logsCut()
                        && rollup.awaitSuccess(it.hash()).logs().stream()
                            .anyMatch(log -> isEventOf(signed, log.contract(), log.topics()))));
  }

  private static boolean isEventOf(SignedOrder signed, Address contract, List<Hash32> topics) {
    return contract.equals(signed.spender())
        && topics.size() == 4
        && topics.subList(0, 3).equals(topicsOf(signed.user(), signed.permit().nonce()));
  }

  static Hash32 hashOf(String signature) {
    return Keccak256.hash(Bytes.of(signature.getBytes(UTF_8)));
  }

  private static String wordOf(Address address) {
    return "0".repeat(24) + address.bytes().toHex();
  }
}
