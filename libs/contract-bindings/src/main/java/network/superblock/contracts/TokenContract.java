package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.TOKEN;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** Calls of CrosschainToken. See docs/apps/calls.md. The ERC-20 calls work for any token. */
public final class TokenContract {

  private TokenContract() {}

  /**
   * Returns the init code of a cross-rollup token for the network that uses this mailbox.
   *
   * @param owner links the token to its contracts on other rollups, and gets the supply
   */
  public static Bytes creation(
      String name, String symbol, Address mailbox, Address owner, BigInteger supply) {
    return TOKEN.creation(
        name,
        symbol,
        SharedContract.adapter(mailbox).address(),
        owner,
        supply,
        OrdersContract.address(mailbox));
  }

  /**
   * Encodes a call that links a cross-chain token to its peer contract on another rollup. Both
   * limits are in the token's smallest unit.
   *
   * @param mintLimit how far transfers from the peer may exceed transfers to it, in total
   * @param hourlyLimit the rate limit on net transfers from the peer, per hour and in one burst
   */
  public static Bytes setPeer(
      ChainId chain, Address token, BigInteger mintLimit, BigInteger hourlyLimit) {
    return TOKEN.call("setPeer", chain, token, mintLimit, hourlyLimit);
  }

  /**
   * Encodes a cross-rollup token transfer, which burns the caller's tokens. The xT's leg on the
   * destination rollup must execute the resulting call to mint them.
   */
  public static Bytes crosschainTransfer(ChainId destination, Address to, BigInteger amount) {
    return TOKEN.call("crosschainTransfer", erc7930(destination, to), amount);
  }

  public static ContractCall<BigInteger> balanceOf(Address account) {
    return TOKEN.query(AbiValues::integer, "balanceOf", account);
  }

  /** Reads a token's symbol, which is untrusted text. */
  public static ContractCall<String> symbol() {
    return TOKEN.query(AbiValues::text, "symbol");
  }

  public static ContractCall<BigInteger> totalSupply() {
    return TOKEN.query(AbiValues::integer, "totalSupply");
  }

  /** Moves the caller's tokens to an account on the same chain. */
  public static Bytes transfer(Address to, BigInteger amount) {
    return TOKEN.call("transfer", to, amount);
  }

  /** Sets how many of the caller's tokens the spender may take. */
  public static Bytes approve(Address spender, BigInteger amount) {
    return TOKEN.call("approve", spender, amount);
  }

  public static ContractCall<BigInteger> allowance(Address owner, Address spender) {
    return TOKEN.query(AbiValues::integer, "allowance", owner, spender);
  }

  /**
   * Encodes an ERC-7930 address: version 1, EVM type, then length-prefixed chain id and address.
   */
  private static Bytes erc7930(ChainId chain, Address account) {
    var size = Long.BYTES - Long.numberOfLeadingZeros(chain.value()) / Byte.SIZE;
    var id = "%016x".formatted(chain.value()).substring(2 * (Long.BYTES - size));
    return Bytes.fromHex("00010000%02x%s14".formatted(size, id)).concat(account.bytes());
  }
}
