package network.superblock.ethereum.transaction;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;

/**
 * A transaction that an OP Stack rollup takes from L1. It has no signature, pays no fee on the
 * rollup, and uses up a nonce of its sender even if it fails. Each block begins with at least one,
 * which carries the L1 attributes. See the OP Stack specification, "Deposits".
 */
public record Deposit(Address sender, long gasLimit, Bytes input) {

  /** The EIP-2718 type of an OP Stack deposit transaction. */
  public static final byte TYPE = 0x7e;

  /** The address of the OP Stack's L1Block predeploy, which receives the L1 attributes. */
  public static final Address L1_BLOCK =
      Address.fromHex("0x4200000000000000000000000000000000000015");

  private static final int FIELDS = 8;

  /** Returns whether an encoded transaction has the type of a deposit. */
  public static boolean is(Bytes raw) {
    return !raw.isEmpty() && raw.get(0) == TYPE;
  }

  /** Counts the deposits with which a block's transactions begin. */
  public static int countIn(List<Bytes> transactions) {
    return (int) transactions.stream().takeWhile(Deposit::is).count();
  }

  /** Decodes a deposit's sender, gas limit and input. */
  public static Deposit decode(Bytes raw) throws MalformedRlpException {
    if (!is(raw)) {
      throw new MalformedRlpException("the transaction is no deposit");
    }
    var fields =
        RlpDecoder.decode(raw.slice(1, raw.size()), RlpLimits.BLOCK).asList().sized(FIELDS, FIELDS);
    return new Deposit(
        fields.string(1).toAddress(), fields.string(5).toLong(), fields.string(7).value());
  }
}
