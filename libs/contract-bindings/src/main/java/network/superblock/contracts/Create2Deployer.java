package network.superblock.contracts;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * The deterministic deployment proxy, which anvil and the OP Stack have in their genesis. It
 * creates a contract at an address that depends on the init code alone (EIP-1014).
 */
public final class Create2Deployer {

  public static final Address ADDRESS =
      Address.fromHex("0x4e59b44847b379578588920ca78fbf26c0b4956c");

  /** The runtime bytecode of the CREATE2 deployer. */
  public static final Bytes CODE =
      Bytes.fromHex(
          "0x7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe036016000816020"
              + "82378035828234f58015156039578182fd5b8082525050506014600cf3");

  private Create2Deployer() {}

  /** Returns the calldata that deploys a contract. */
  public static Bytes input(Hash32 salt, Bytes initCode) {
    return salt.bytes().concat(initCode);
  }

  /** Returns the CREATE2 address of one of this project's contracts, which all use salt 0. */
  public static Address addressOf(Bytes initCode) {
    return addressOf(Hash32.ZERO, initCode);
  }

  static Address addressOf(Hash32 salt, Bytes initCode) {
    return addressOf(ADDRESS, salt, initCode);
  }

  /** Returns the address of a contract that any deployer creates with CREATE2. */
  static Address addressOf(Address deployer, Hash32 salt, Bytes initCode) {
    var preimage =
        Bytes.fromHex("0xff")
            .concat(deployer.bytes())
            .concat(salt.bytes())
            .concat(Keccak256.hash(initCode).bytes());
    return Address.of(Keccak256.hash(preimage).bytes().slice(12, 32).toArray());
  }
}
