package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.CALL_ROUTER;
import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** Calls of the router, which carries ordinary calls between rollups. See docs/apps/calls.md. */
public final class CallRouterContract {

  private CallRouterContract() {}

  /** Returns the router's address on every rollup of the network that has this mailbox. */
  public static Address address(Address mailbox) {
    return Create2Deployer.addressOf(creation(mailbox));
  }

  /** Returns the address of the ERC-7786 adapter that uses this router. */
  public static Address adapter(Address mailbox) {
    return Create2Deployer.addressOf(ERC7786_ADAPTER.creation(address(mailbox)));
  }

  /** Runs one call from each listed rollup, in order. */
  public static Bytes serve(List<ChainId> callers) {
    return CALL_ROUTER.call("serve", callers);
  }

  /** Asks for the local address that stands for an account of another rollup. */
  public static ContractCall<Address> proxyOf(ChainId chain, Address account) {
    return CALL_ROUTER.query(AbiValues::address, "proxyOf", chain, account);
  }

  public static boolean isServe(Bytes input) {
    return CALL_ROUTER.isCallOf("serve", input);
  }

  static Bytes creation(Address mailbox) {
    return CALL_ROUTER.creation(mailbox);
  }
}
