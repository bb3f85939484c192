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
 * How to start a geth.
 *
 * @param genesis what the chain begins with; two nodes of one chain need the same timestamp in it
 * @param accounts stand in the genesis besides those that it funds, contracts for example
 * @param data where the chain is kept; one node at a time may use a directory
 * @param port where JSON-RPC is served, over HTTP and WebSocket
 * @param enginePort where the Engine API is served
 * @param overrides follow the handbook's options on the command line, and so replace them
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

  /** Temporary, on free ports, with the test accounts alone. */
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
