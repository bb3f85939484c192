package network.superblock.embedded.ethereum;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * Options for starting geth.
 *
 * @param genesis block 0; all nodes of one chain need the same timestamp in it
 * @param accounts genesis accounts in addition to the test accounts, such as contracts
 * @param data the data directory; one node at a time may use it
 * @param port the JSON-RPC port, for HTTP and WebSocket
 * @param enginePort the Engine API port
 * @param overrides flags that are appended to the default flags, and so override them
 */
public record GethOptions(
    Genesis genesis,
    SortedMap<Address, Account> accounts,
    DataDirectory data,
    Port port,
    Port enginePort,
    List<String> overrides) {

  /**
   * An account of the genesis.
   *
   * @param balance in wei
   */
  public record Account(
      BigInteger balance, long nonce, Bytes code, SortedMap<Hash32, Hash32> storage) {

    public Account {
      storage = Collections.unmodifiableSortedMap(new TreeMap<>(storage));
    }
  }

  public GethOptions {
    accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
    overrides = List.copyOf(overrides);
  }

  /** Returns options for a temporary geth on free ports, with only the test accounts. */
  public static GethOptions of(Genesis genesis) {
    return new GethOptions(
        genesis, new TreeMap<>(), DataDirectory.temporary(), Port.FREE, Port.FREE, List.of());
  }

  public GethOptions with(SortedMap<Address, Account> others) {
    return new GethOptions(genesis, others, data, port, enginePort, overrides);
  }

  public GethOptions keptIn(Path directory) {
    return new GethOptions(
        genesis, accounts, DataDirectory.kept(directory), port, enginePort, overrides);
  }

  public GethOptions on(Port rpc, Port engine) {
    return new GethOptions(genesis, accounts, data, rpc, engine, overrides);
  }

  public GethOptions overriding(String... options) {
    return new GethOptions(genesis, accounts, data, port, enginePort, List.of(options));
  }
}
