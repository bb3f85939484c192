package network.superblock.devnet.setup;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import org.web3j.crypto.ContractUtils;

/** The ether reserve between the first two rollups, whose address is the same in every release. */
public final class EtherReserve {

  /**
   * The address, on both rollups, of the contract that swaps wrapped ether for native ether. The
   * SDK exports it as {@code devnetEtherReserve}.
   */
  public static final Address ADDRESS =
      Address.fromHex(
          ContractUtils.generateContractAddress(
              DevReserve.FUNDER.address().toString(), BigInteger.ZERO));

  private EtherReserve() {}
}
