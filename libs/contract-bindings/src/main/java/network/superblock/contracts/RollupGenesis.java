package network.superblock.contracts;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.SortedMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds geth's genesis for a new standalone rollup. The chain is on Osaka and is proof-of-stake
 * from block 0. Later forks would change the header and the Engine API's methods.
 */
public final class RollupGenesis {

  public static final long BASE_FEE = 1_000_000_000;
  public static final long GAS_LIMIT = 60_000_000;

  private RollupGenesis() {}

  /** Returns a genesis with the CREATE2 deployer, Multicall3 and these balances. */
  public static ObjectNode of(ChainId chain, Instant created, SortedMap<Address, Wei> balances) {
    var genesis = osaka();
    genesis.withObjectProperty("config").put("chainId", chain.value());
    genesis.put("gasLimit", hex(GAS_LIMIT));
    genesis.put("baseFeePerGas", hex(BASE_FEE));
    genesis.put("timestamp", hex(created.getEpochSecond()));
    var accounts = genesis.withObjectProperty("alloc");
    addContract(accounts, Create2Deployer.ADDRESS, Create2Deployer.CODE);
    addContract(accounts, Multicall3.ADDRESS, Multicall3.code());
    balances.forEach((account, balance) ->
        accounts.withObjectProperty(account.toString()).put("balance", hex(balance.amount())));
    return genesis;
  }

  /**
   * Loads the genesis template, with the fork schedule and the system contracts of EIP-4788, 2935,
   * 7002 and 7251.
   */
  private static ObjectNode osaka() {
    try (var file = RollupGenesis.class.getResourceAsStream("/genesis/osaka.json")) {
      return (ObjectNode) JsonMapper.shared().readTree(requireNonNull(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void addContract(ObjectNode accounts, Address address, Bytes code) {
    accounts
        .putObject(address.toString())
        .put("code", code.toString())
        .put("balance", "0x0")
        .put("nonce", "0x1");
  }

  private static String hex(long number) {
    return hex(BigInteger.valueOf(number));
  }

  private static String hex(BigInteger number) {
    return "0x" + number.toString(16);
  }
}
