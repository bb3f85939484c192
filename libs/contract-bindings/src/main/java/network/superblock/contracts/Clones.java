package network.superblock.contracts;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/** The code and the addresses of ERC-1167 clones, as OpenZeppelin's {@code Clones} deploys them. */
final class Clones {

  private static final Bytes CONSTRUCTOR = Bytes.fromHex("3d602d80600a3d3981f3");
  private static final Bytes START = Bytes.fromHex("363d3d373d3d3d363d73");
  private static final Bytes END = Bytes.fromHex("5af43d82803e903d91602b57fd5bf3");

  private Clones() {}

  /** Returns the start of a clone's code, which names the implementation and fits in a word. */
  static Bytes startOf(Address implementation) {
    return START.concat(implementation.bytes());
  }

  static Bytes codeOf(Address implementation) {
    return startOf(implementation).concat(END);
  }

  static Address addressOf(Address deployer, Hash32 salt, Address implementation) {
    return Create2Deployer.addressOf(deployer, salt, CONSTRUCTOR.concat(codeOf(implementation)));
  }
}
