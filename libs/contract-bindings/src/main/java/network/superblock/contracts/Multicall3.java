package network.superblock.contracts;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Multicall3, through which wallets and wagmi batch reads. OP chains have it from genesis. */
public final class Multicall3 {

  public static final Address ADDRESS =
      Address.fromHex("0xca11bde05977b3631167028862be2a173976ca11");

  private Multicall3() {}

  /** Returns Multicall3's runtime bytecode, to predeploy it in a genesis file. */
  public static Bytes code() {
    return ExternalCode.read("Multicall3");
  }
}
