package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;

/** Names the keys of the devnet. */
public final class Accounts {

  private static final BigInteger BALANCE = BigInteger.TEN.pow(18 + 4);

  /** How many demo users have money and tokens on every rollup. */
  public static final int USERS = 16;

  private static final int RELAYER_KEYS = 128;

  private Accounts() {}

  /** Owns the network, creates the contracts, and is the settlement authority and each admin. */
  public static DevKey owner() {
    return DevKey.named("owner");
  }

  /** Pays for publishing superblocks. */
  public static DevKey l1Publisher() {
    return DevKey.named("l1 publisher");
  }

  /** The key with which a publisher's service signs its messages. */
  public static DevKey keyOf(PublisherRole role) {
    return DevKey.named("publisher " + role);
  }

  /** The relayer pays for orders with these keys. */
  public static List<DevKey> relayerKeys() {
    return IntStream.range(0, RELAYER_KEYS).mapToObj(i -> DevKey.named("relayer " + i)).toList();
  }

  /** Its first contract is the first app's GOLD, in which the relayer takes a fee. */
  public static DevKey goldIssuer() {
    return DevKey.named("gold issuer");
  }

  public static DevKey user(int index) {
    return DevKey.named("user " + index);
  }

  public static List<Address> users() {
    return IntStream.range(0, USERS).mapToObj(i -> user(i).address()).toList();
  }

  static void fundOnL1(NodeClient chain) {
    for (var key : List.of(owner(), l1Publisher())) {
      fund(chain, key.address());
    }
  }

  /** Lists the accounts that have money on a rollup from its genesis on. */
  static List<Address> fundedOn(Rollup rollup) {
    var accounts = new ArrayList<>(users());
    accounts.add(rollup.coordinator().address());
    accounts.add(owner().address());
    accounts.add(goldIssuer().address());
    relayerKeys().forEach(key -> accounts.add(key.address()));
    return accounts;
  }

  static void fund(NodeClient chain, Address account) {
    chain.call("anvil_setBalance", account.toString(), "0x" + BALANCE.toString(16));
  }
}
