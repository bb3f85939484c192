package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;

/**
 * An account's signed consent to run the code of {@code delegate}. See EIP-7702. A client skips an
 * authorization that is not valid and still runs the transaction, so validity is not checked here.
 *
 * @param chain the chain that it is valid on, or 0 for all chains
 * @param nonce the account's nonce when the authorization applies
 */
public record Authorization(
    BigInteger chain, Address delegate, long nonce, long yParity, BigInteger r, BigInteger s) {

  /** The intrinsic gas of one authorization. */
  public static final long GAS = 25_000;

  /** The most bytes that one authorization adds to a signed transaction. */
  public static final int MAX_SIZE = 112;

  private static final Bytes DELEGATION = Bytes.fromHex("ef0100");

  public Authorization {
    if (Stream.of(chain, r, s).anyMatch(it -> it.signum() < 0 || it.bitLength() > 256)) {
      throw new IllegalArgumentException("an authorization's chain, r and s are 256-bit numbers");
    }
  }

  /** Lets the account of {@code key} run the code of {@code delegate} on one chain. */
  public static Authorization sign(ChainId chain, Address delegate, long nonce, Signer key) {
    return TransactionFields.authorize(BigInteger.valueOf(chain.value()), delegate, nonce, key);
  }

  /**
   * Recovers the account that delegates. Returns empty if the signature is invalid, or if the
   * authorization is for another chain.
   */
  public Optional<Address> authorityOn(ChainId on) {
    return chain.signum() == 0 || chain.equals(BigInteger.valueOf(on.value()))
        ? TransactionFields.authorityOf(this)
        : Optional.empty();
  }

  /** Returns the code that the account has afterwards. The zero address ends a delegation. */
  public Bytes code() {
    return delegate.equals(Address.ZERO) ? Bytes.EMPTY : DELEGATION.concat(delegate.bytes());
  }

  /** Returns the fields of this entry in a JSON-RPC {@code authorizationList}. */
  public Map<String, String> toJsonRpc() {
    return Map.of(
        "chainId", "0x" + chain.toString(16),
        "address", delegate.toString(),
        "nonce", "0x" + Long.toHexString(nonce),
        "yParity", "0x" + Long.toHexString(yParity),
        "r", "0x" + r.toString(16),
        "s", "0x" + s.toString(16));
  }
}
