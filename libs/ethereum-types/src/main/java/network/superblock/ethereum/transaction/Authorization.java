package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;

/**
 * An account's signed consent to run the code of {@code delegate}. See EIP-7702. A client skips an
 * authorization that is not valid and still runs the transaction, so nothing is checked here.
 *
 * @param chain the chain that it is valid on, or 0 for all chains
 * @param nonce the account's nonce when the authorization applies
 */
public record Authorization(
    BigInteger chain, Address delegate, long nonce, long yParity, BigInteger r, BigInteger s) {

  /** Lets the account of {@code key} run the code of {@code delegate} on one chain. */
  public static Authorization sign(ChainId chain, Address delegate, long nonce, Signer key) {
    return TransactionFields.authorize(BigInteger.valueOf(chain.value()), delegate, nonce, key);
  }
}
