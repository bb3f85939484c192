package network.superblock.contracts;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/** Uniswap's Permit2, which checks the signatures of orders. OP chains have it from genesis. */
public final class Permit2 {

  public static final Address ADDRESS =
      Address.fromHex("0x000000000022d473030f116ddee9f6b43ac78ba3");

  /** The CREATE2 salt that deploys Permit2 at its canonical address. */
  static final Hash32 SALT =
      Hash32.fromHex("0x0000000000000000000000000000000000000000d3af2663da51c10215000000");

  /**
   * Permit2's {@code PermitTransferFrom}, which allows one transfer of a user's tokens.
   *
   * @param permitted the token, and how much of it may be taken
   * @param nonce any number that the user has not used with Permit2 on this rollup
   * @param deadline until when the permit is valid, in Unix seconds
   */
  public record Permit(TokenPermissions permitted, BigInteger nonce, BigInteger deadline) {}

  /**
   * The token and amount that the spender of a permit may transfer.
   *
   * @param token the address of an ERC-20 token
   * @param amount the most that may be taken, in the token's smallest unit; it includes an order's
   *     fee
   */
  public record TokenPermissions(Address token, BigInteger amount) {}

  private Permit2() {}

  /**
   * Returns the call of a token's {@code permit} (ERC-2612) that allows Permit2 to spend it.
   *
   * @param signature 65 bytes: r, s and v
   */
  public static Bytes approval(
      Address owner, BigInteger value, BigInteger deadline, Bytes signature) {
    return Abi.selector("permit(address,address,uint256,uint256,uint8,bytes32,bytes32)")
        .concat(Abi.encode(owner, ADDRESS, value, deadline))
        .concat(asArguments(signature));
  }

  /** Encodes a DAI-style {@code permit} that gives Permit2 an unlimited allowance. */
  public static Bytes daiApproval(
      Address owner, BigInteger nonce, BigInteger deadline, Bytes signature) {
    return Abi.selector("permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)")
        .concat(Abi.encode(owner, ADDRESS, nonce, deadline, true))
        .concat(asArguments(signature));
  }

  /** Encodes a signature as v, r and s. Maps a v of 0 or 1 to 27 or 28, as tokens require. */
  private static Bytes asArguments(Bytes signature) {
    long v = signature.get(64) & 0xff;
    return Abi.encode(v < 2 ? v + 27 : v).concat(signature.slice(0, 64));
  }

  static Bytes creation() {
    return ExternalCode.read("Permit2Creation");
  }
}
