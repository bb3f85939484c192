package network.superblock.relayer.orders;

import java.math.BigInteger;
import java.time.Instant;
import network.superblock.api.order.OrderReport;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;

/**
 * The fixed part of an order's ABI encoding, as in an {@code Open} event. Its words are read
 * directly, because an order that cannot be decoded, as with a {@code receiveChainId} of zero, must
 * still be refunded and reported.
 */
public record OrderSummary(Bytes words) {

  private static final int SIZE = 16 * AbiWord.SIZE;
  private static final int SELECTOR_SIZE = 4;

  /** The last deadline that an on-chain order's {@code uint32} can state. */
  private static final long LAST_SECOND = 0xffff_ffffL;

  /** Takes the summary from the data of an {@code Open} event. */
  public static OrderSummary ofEvent(Bytes data) {
    return new OrderSummary(data.slice(0, SIZE));
  }

  static OrderSummary of(SignedOrder signed) {
    var input = signed.permit().permitted();
    var deadline = Math.min(signed.deadline().getEpochSecond(), LAST_SECOND);
    var call =
        OrdersContract.open(
            new OrdersContract.OnchainOrder(
                input.token(),
                input.amount(),
                BigInteger.ZERO,
                deadline,
                BigInteger.ZERO,
                signed.order()));
    return ofEvent(call.slice(SELECTOR_SIZE, call.size()));
  }

  public Instant deadline() {
    return Instant.ofEpochSecond(number(4).longValueExact());
  }

  public Address relayer() {
    return address(13);
  }

  public OrderReport.OrderAmounts amounts() {
    var chain = number(10);
    var isFromProceeds = number(15).signum() > 0;
    return new OrderReport.OrderAmounts(
        address(1),
        number(2),
        address(isFromProceeds ? 11 : 1),
        number(14),
        number(5),
        address(7),
        address(9),
        chain.signum() > 0 && chain.bitLength() <= 53 ? new ChainId(chain.longValueExact()) : null,
        address(11),
        number(12));
  }

  private BigInteger number(int index) {
    return new BigInteger(1, word(index).toArray());
  }

  private Address address(int index) {
    return new Address(word(index).slice(12, AbiWord.SIZE));
  }

  private Bytes word(int index) {
    return words.slice(index * AbiWord.SIZE, (index + 1) * AbiWord.SIZE);
  }
}
