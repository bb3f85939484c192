package network.superblock.contracts;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/** Uniswap's Permit2, which checks the signatures of orders. OP chains have it from genesis. */
public final class Permit2 {

  public static final Address ADDRESS =
      Address.fromHex("0x000000000022d473030f116ddee9f6b43ac78ba3");

  /** With this salt the {@link Create2Deployer} puts {@link #creation} at {@link #ADDRESS}. */
  static final Hash32 SALT =
      Hash32.fromHex("0x0000000000000000000000000000000000000000d3af2663da51c10215000000");

  private Permit2() {}

  static Bytes creation() {
    return ExternalCode.read("Permit2Creation");
  }
}
