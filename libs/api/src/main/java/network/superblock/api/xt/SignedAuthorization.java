package network.superblock.api.xt;

import static network.superblock.api.xt.UnsignedXt.MAX_NUMBER;
import static network.superblock.api.xt.UnsignedXt.require;
import static network.superblock.api.xt.UnsignedXt.requireRange;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Authorization;

/**
 * An account's signed consent to run the code of a contract (EIP-7702).
 *
 * @param chainId the rollup of the call that carries it, or 0 for all chains
 * @param address the contract to which the account delegates; the zero address ends a delegation
 * @param nonce the account's nonce when the authorization applies. If the account also sends the
 *     transaction, that is the transaction's nonce plus one
 * @param yParity the signature's y parity, 0 or 1
 * @param r the signature's r
 * @param s the signature's s
 */
public record SignedAuthorization(
    long chainId, Address address, long nonce, long yParity, Hash32 r, Hash32 s) {

  public SignedAuthorization {
    requireRange(chainId, 0, Long.MAX_VALUE, "an authorization's chainId");
    require(address, "address");
    requireRange(nonce, 0, MAX_NUMBER, "an authorization's nonce");
    requireRange(yParity, 0, 1, "yParity");
    require(r, "r");
    require(s, "s");
  }

  /**
   * Converts an authorization of a transaction.
   *
   * @throws IllegalArgumentException if a number is out of range
   */
  public static SignedAuthorization of(Authorization it) {
    return new SignedAuthorization(
        it.chain().bitLength() < Long.SIZE ? it.chain().longValue() : -1,
        it.delegate(),
        it.nonce(),
        it.yParity(),
        Hash32.fromHex("0x%064x".formatted(it.r())),
        Hash32.fromHex("0x%064x".formatted(it.s())));
  }

  Authorization toAuthorization() {
    return new Authorization(
        BigInteger.valueOf(chainId),
        address,
        nonce,
        yParity,
        new BigInteger(1, r.toArray()),
        new BigInteger(1, s.toArray()));
  }
}
