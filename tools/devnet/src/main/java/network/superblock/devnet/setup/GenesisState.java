package network.superblock.devnet.setup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.GethOptions.Account;
import network.superblock.embedded.ethereum.Mining;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.Quantity;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds a rollup's genesis state by deploying the contracts and funding the accounts on a scratch
 * node, then copying that node's state.
 */
public final class GenesisState {

  private static final long CREATION_GAS = 6_000_000;
  private static final BigInteger TOKENS = BigInteger.TEN.pow(18 + 6);
  private static final BigInteger SUPPLY = TOKENS.multiply(BigInteger.valueOf(Accounts.USERS));
  private static final long CALL_GAS = 500_000;

  /** The number of rollups, starting with the first, between which the demo token can move. */
  private static final int TOKEN_PEERS = 3;

  /**
   * The bridge's hourly limit for the demo token. It equals the token's supply on all rollups
   * together, so that it blocks no demo or benchmark.
   */
  private static final BigInteger HOURLY_LIMIT = SUPPLY.multiply(BigInteger.valueOf(TOKEN_PEERS));

  private GenesisState() {}

  /** Builds a rollup's state for a devnet of two rollups. */
  public static SortedMap<Address, Account> of(Rollup rollup) {
    return of(rollup, 2);
  }

  /**
   * Builds a rollup's state, with reserves for the other rollups among the first {@code chains}.
   */
  public static SortedMap<Address, Account> of(Rollup rollup, int chains) {
    var reserves = DevReserve.inGenesisOf(rollup, chains);
    var chainId = rollup.chain().value();
    var options = NodeOptions.l2(chainId).mining(new Mining.EveryTransaction());
    try (var node = EthereumNode.start(options)) {
      var chain = new NodeClient(node.rpc());
      var funded = Accounts.fundedOn(rollup);
      for (var account : funded) {
        Accounts.fund(chain, account);
      }
      var owner = Accounts.owner();
      var contracts = ChainSetup.ON_ROLLUPS;
      var coordinator = rollup.coordinator().address();
      for (var step : contracts.steps(coordinator, SUPPLY.add(GenesisReserves.goldFor(reserves)))) {
        owner.transact(chain, step.to(), step.data(), CREATION_GAS);
      }
      var wanted = new HashSet<>(funded);
      wanted.addAll(
          List.of(
              Create2Deployer.ADDRESS,
              contracts.mailbox(),
              contracts.pingPong(),
              contracts.token(),
              contracts.relay()));
      for (var shared : SharedContract.of(contracts.mailbox())) {
        owner.transact(chain, Optional.of(shared.deployer()), shared.deployment(), shared.gas());
        wanted.addAll(shared.accounts());
      }
      var bridge = BridgeContract.address(contracts.mailbox());
      owner.transact(
          chain, Optional.of(bridge), BridgeContract.setUnlimitedByDefault(true), CALL_GAS);
      setUpToken(chain, rollup);
      wanted.addAll(GenesisReserves.open(chain, reserves));
      var accounts = dump(chain);
      accounts.keySet().retainAll(wanted);
      accounts.put(
          Multicall3.ADDRESS, new Account(BigInteger.ZERO, 1, Multicall3.code(), new TreeMap<>()));
      return accounts;
    }
  }

  /** Registers the demo token's peer rollups, and distributes its supply to the users. */
  private static void setUpToken(NodeClient chain, Rollup rollup) {
    var token = ChainSetup.ON_ROLLUPS.token();
    var batch = new TransactionBatch(chain, Accounts.owner(), CALL_GAS);
    for (var index = 0; index < TOKEN_PEERS; index++) {
      if (index != rollup.index()) {
        batch.call(
            token,
            TokenContract.setPeer(Rollup.number(index).chain(), token, SUPPLY, HOURLY_LIMIT));
      }
    }
    for (var user : Accounts.users()) {
      batch.call(token, TokenContract.transfer(user, TOKENS));
    }
    batch.mine();
  }

  /** Writes the accounts into the state of an anvil that has mined no block yet. */
  static void apply(SortedMap<Address, Account> accounts, NodeClient anvil) {
    accounts.forEach((address, account) -> {
      var at = address.toString();
      anvil.call("anvil_setBalance", at, "0x" + account.balance().toString(16));
      anvil.call("anvil_setNonce", at, "0x" + Long.toHexString(account.nonce()));
      if (!account.code().isEmpty()) {
        anvil.call("anvil_setCode", at, account.code().toString());
      }
      account
          .storage()
          .forEach((slot, value) ->
              anvil.call("anvil_setStorageAt", at, slot.toString(), value.toString()));
    });
  }

  /** Dumps anvil's state into the file that anvil loads on restart. */
  static void save(NodeClient anvil, Path file) {
    try {
      Files.write(file, unzipped(anvil));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  private static SortedMap<Address, Account> dump(NodeClient chain) {
    var accounts = new TreeMap<Address, Account>();
    for (var entry : JsonMapper.shared().readTree(unzipped(chain)).get("accounts").properties()) {
      accounts.put(Address.fromHex(entry.getKey()), account(entry.getValue()));
    }
    return accounts;
  }

  private static Account account(JsonNode json) {
    var storage = new TreeMap<Hash32, Hash32>();
    for (var slot : json.get("storage").properties()) {
      storage.put(word(slot.getKey()), word(slot.getValue().asString()));
    }
    return new Account(
        Quantity.read(json.get("balance").asString()),
        json.get("nonce").asLong(),
        Bytes.fromHex(json.get("code").asString()),
        storage);
  }

  /** Pads a storage word to 32 bytes, because anvil dumps words without leading zeros. */
  private static Hash32 word(String hex) {
    return Hash32.fromHex("0x%064x".formatted(Quantity.read(hex)));
  }

  private static byte[] unzipped(NodeClient anvil) {
    var dump = Bytes.fromHex(anvil.call("anvil_dumpState").asString()).toArray();
    try (var json = new GZIPInputStream(new ByteArrayInputStream(dump))) {
      return json.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("the node's dump cannot be read", e);
    }
  }
}
