package network.superblock.contracts;

import network.superblock.ethereum.Address;
import java.math.BigInteger;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/** Uniswap's Permit2, which checks the signatures of orders. OP chains have it from genesis. */
public final class Permit2 {

  public static final Address ADDRESS =
      Address.fromHex("0x000000000022d473030f116ddee9f6b43ac78ba3");

  /** With this salt the {@link Create2Deployer} puts {@link #creation} at {@link #ADDRESS}. */
  static final Hash32 SALT =
      Hash32.fromHex("0x0000000000000000000000000000000000000000d3af2663da51c10215000000");

  private static final String TOKEN_PERMISSIONS = "TokenPermissions(address token,uint256 amount)";

  /** Permit2's {@code PermitTransferFrom}. The deadline is in seconds since 1970. */
  public record Permit(TokenPermissions permitted, BigInteger nonce, BigInteger deadline) {}

  /** The spender may take at most this amount of the token. */
  public record TokenPermissions(Address token, BigInteger amount) {}

  private Permit2() {}

  /**
   * Returns the call of a token's {@code permit} (ERC-2612) that allows Permit2 to spend it.
   *
   * @param signature 65 bytes: r, s and v
   */
  public static Bytes approval(
      Address owner, BigInteger value, BigInteger deadline, Bytes signature) {
    var r = new Hash32(signature.slice(0, 32));
    var s = new Hash32(signature.slice(32, 64));
    var v = new BigInteger(1, signature.slice(64, 65).toArray());
    return Abi.selector("permit(address,address,uint256,uint256,uint8,bytes32,bytes32)")
        .concat(Abi.encode(owner, ADDRESS, value, deadline, v, r, s));
  }

  static Hash32 digest(
      ChainId chain, Address spender, Permit permit, String witnessType, Hash32 witness) {
    var domainType = "EIP712Domain(string name,uint256 chainId,address verifyingContract)";
    var domain = Abi.hashOf(Abi.hash(domainType), Abi.hash("Permit2"), chain, ADDRESS);
    var type =
        "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,"
            + "uint256 deadline,"
            + witnessType
            + TOKEN_PERMISSIONS;
    var permitted =
        Abi.hashOf(
            Abi.hash(TOKEN_PERMISSIONS), permit.permitted().token(), permit.permitted().amount());
    var message =
        Abi.hashOf(Abi.hash(type), permitted, spender, permit.nonce(), permit.deadline(), witness);
    return Keccak256.hash(Bytes.fromHex("0x1901").concat(domain.bytes()).concat(message.bytes()));
  }

  static Bytes creation() {
    return ExternalCode.read("Permit2Creation");
  }
}
