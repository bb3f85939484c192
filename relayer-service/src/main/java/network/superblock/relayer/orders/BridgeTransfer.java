package network.superblock.relayer.orders;

import java.math.BigInteger;
import java.util.Optional;
import network.superblock.contracts.BridgeContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;

/**
 * The calldata of the bridge's {@code send} or {@code sendAndCall}. The arguments of both start
 * with a rollup, a token and an amount.
 *
 * @param start the position of the rollup in {@code data}
 */
public record BridgeTransfer(Bytes data, int start) {

  private static final int SELECTOR_SIZE = 4;
  private static final Bytes SEND =
      BridgeContract.send(new ChainId(1), Address.ZERO, BigInteger.ZERO, Address.ZERO)
          .slice(0, SELECTOR_SIZE);

  /** Returns empty for other calldata, and for an encoding that is not the standard one. */
  public static Optional<BridgeTransfer> of(Bytes data) {
    if (data.size() < SELECTOR_SIZE + 4 * AbiWord.SIZE) {
      return Optional.empty();
    }
    var first = new BridgeTransfer(data, SELECTOR_SIZE);
    if (data.slice(0, SELECTOR_SIZE).equals(SEND)) {
      return Optional.of(first);
    }
    return Optional.of(new BridgeTransfer(data, SELECTOR_SIZE + AbiWord.SIZE))
        .filter(_ -> BridgeContract.isSendAndCall(data))
        .filter(_ -> first.word(0).equals(BigInteger.valueOf(AbiWord.SIZE)));
  }

  /** Returns the rollup to which the tokens go; empty if that is no valid chain ID. */
  Optional<ChainId> destination() {
    return Optional.of(word(0))
        .filter(it -> it.signum() > 0 && it.bitLength() < Long.SIZE)
        .map(it -> new ChainId(it.longValueExact()));
  }

  public BigInteger amount() {
    return word(2);
  }

  /** Returns the calldata with another amount. */
  public Bytes withAmount(BigInteger other) {
    var at = start + 2 * AbiWord.SIZE;
    return data.slice(0, at)
        .concat(Bytes.fromHex("%064x".formatted(other)))
        .concat(data.slice(at + AbiWord.SIZE, data.size()));
  }

  private BigInteger word(int index) {
    var at = start + index * AbiWord.SIZE;
    return new BigInteger(1, data.slice(at, at + AbiWord.SIZE).toArray());
  }
}
