package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.embedded.ethereum.L1Control;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;

/** The devnet's well-known test keys. */
public final class Accounts {

  private static final BigInteger BALANCE = BigInteger.TEN.pow(18 + 4);

  /** The number of demo users, who have ether and tokens on every rollup. */
  public static final int USERS = 16;

  private static final int RELAYER_KEYS = 128;

  private Accounts() {}

  /** Returns the devnet's one admin key, which deploys and owns all contracts and rollups. */
  public static DevKey owner() {
    return DevKey.named("owner");
  }

  /** Returns the key that pays for publishing superblocks on L1. */
  public static DevKey l1Publisher() {
    return DevKey.named("l1 publisher");
  }

  /** Returns the key with which a publisher service signs its Kafka messages. */
  public static DevKey keyOf(PublisherRole role) {
    return DevKey.named("publisher " + role);
  }

  /** Returns the keys with which the relayer pays the gas for users' orders. */
  public static List<DevKey> relayerKeys() {
    return IntStream.range(0, RELAYER_KEYS).mapToObj(i -> DevKey.named("relayer " + i)).toList();
  }

  public static DevKey user(int index) {
    return DevKey.named("user " + index);
  }

  /**
   * Returns the test account that gives ether and GOLD away. The handbook uses the first test
   * accounts, and the live page's demos those after this one.
   */
  public static DevKey faucet() {
    return user(7);
  }

  public static List<Address> users() {
    return IntStream.range(0, USERS).mapToObj(i -> user(i).address()).toList();
  }

  static void fundOnL1(NodeClient chain) {
    L1Control.of(chain).fund(List.of(owner().address(), l1Publisher().address()), new Wei(BALANCE));
  }

  /** Returns the accounts that are funded in a rollup's genesis. */
  static List<Address> fundedOn(Rollup rollup) {
    var accounts = new ArrayList<>(users());
    accounts.add(rollup.coordinator().address());
    accounts.add(owner().address());

    relayerKeys().forEach(key -> accounts.add(key.address()));
    return accounts;
  }

  static void fund(NodeClient chain, Address account) {
    chain.call("anvil_setBalance", account.toString(), "0x" + BALANCE.toString(16));
  }
}
