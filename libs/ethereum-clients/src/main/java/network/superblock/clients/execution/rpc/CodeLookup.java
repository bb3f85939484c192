package network.superblock.clients.execution.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;

/**
 * Reads the first word of many accounts' code in one call. A state override supplies the contract
 * that does so, so the call also works at the end of a simulation.
 */
public final class CodeLookup {

  /** The most accounts of one call, which then stays below the gas cap of EIP-7825. */
  public static final int MAX_ACCOUNTS = 2_048;

  private static final Address CONTRACT = Address.fromHex("0x" + "c0de".repeat(10));

  /** The state override. For each word of its input, the code runs EXTCODECOPY of 32 bytes. */
  public static final Map<Address, Bytes> CODE =
      Map.of(CONTRACT, Bytes.fromHex("5f5b60205f8280353c6020018036116001575ff3"));

  private static final long BASE_GAS = 30_000;
  private static final long GAS_PER_ACCOUNT = 4_500;

  private CodeLookup() {}

  /** Returns the call for a simulation that has the override {@link #CODE}. */
  public static BlockSimulation.Call call(List<Address> accounts) {
    var words = accounts.stream().map(it -> AbiWord.of(it).bytes().toHex());
    var input = Bytes.fromHex(words.collect(Collectors.joining()));
    var gas = BASE_GAS + GAS_PER_ACCOUNT * accounts.size();
    return new BlockSimulation.Call(
        Address.ZERO, Transaction.call(0, gas, Wei.ZERO, Wei.ZERO, CONTRACT, input));
  }

  /**
   * Parses the call's output. The result omits the accounts without code.
   *
   * @throws IllegalArgumentException if the output has the wrong size
   */
  public static Map<Address, Bytes> read(List<Address> accounts, Bytes output) {
    if (output.size() != AbiWord.SIZE * accounts.size()) {
      throw new IllegalArgumentException("the response is about other accounts");
    }
    var code = new HashMap<Address, Bytes>();
    for (var i = 0; i < accounts.size(); i++) {
      var word = output.slice(AbiWord.SIZE * i, AbiWord.SIZE * (i + 1));
      if (!word.equals(Hash32.ZERO.bytes())) {
        code.put(accounts.get(i), word);
      }
    }
    return code;
  }

  /** Looks the accounts up in the latest block, and returns what {@link #read} does. */
  public static Map<Address, Bytes> inLatestBlock(BlockSimulation.Rpc rpc, List<Address> accounts) {
    var override = Map.of(CONTRACT.toString(), Map.of("code", String.valueOf(CODE.get(CONTRACT))));
    var code = new HashMap<Address, Bytes>();
    for (var some : accounts.stream().gather(Gatherers.windowFixed(MAX_ACCOUNTS)).toList()) {
      var call = Map.of("to", CONTRACT.toString(), "input", call(some).body().data().toString());
      code.putAll(read(some, Hex.bytes(rpc.call("eth_call", call, "latest", override))));
    }
    return code;
  }
}
