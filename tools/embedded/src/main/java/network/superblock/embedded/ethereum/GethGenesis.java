package network.superblock.embedded.ethereum;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;
import network.superblock.contracts.Create2Deployer;
import network.superblock.ethereum.Address;
import org.web3j.crypto.Bip32ECKeyPair;
import org.web3j.crypto.Keys;
import org.web3j.crypto.MnemonicUtils;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes a genesis for geth: a chain on Osaka that has been proof-of-stake from block 0. */
public final class GethGenesis {

  private static final BigInteger ETHER = BigInteger.TEN.pow(18);

  // These forks change the header and the Engine API's methods.
  private static final List<String> LATER_FORKS = List.of("bogotaTime", "amsterdamTime");

  private GethGenesis() {}

  /**
   * The genesis as geth reads it.
   *
   * @param development the genesis of {@code geth --dev}: it holds the contracts that the forks
   *     call into (EIP-4788, 2935, 7002, 7251), without which geth makes no block
   * @param created when block 0 was made, unless the options say it
   */
  static String json(String development, GethOptions options, Instant created) {
    var json = JsonMapper.shared();
    var genesis = options.genesis();
    var model = json.readTree(development);
    var root = json.createObjectNode();
    var config = (ObjectNode) model.required("config");
    LATER_FORKS.forEach(config::remove);
    root.set("config", config.put("chainId", genesis.chainId()));
    root.put("difficulty", "0x0");
    root.put("gasLimit", hex(Genesis.GAS_LIMIT));
    root.put("baseFeePerGas", hex(Genesis.BASE_FEE));
    root.put("timestamp", hex(genesis.timestamp().orElse(created).getEpochSecond()));
    var accounts = root.putObject("alloc");
    for (var account : model.required("alloc").properties()) {
      if (account.getValue().has("code")) {
        accounts.set(account.getKey(), account.getValue());
      }
    }

    // anvil has this contract too.
    accounts
        .putObject(Create2Deployer.ADDRESS.toString())
        .put("balance", "0x0")
        .put("code", Create2Deployer.CODE.toString());
    addAccounts(accounts, options.accounts());
    return json.writeValueAsString(root);
  }

  /** Adds the funded test accounts and {@code others} to the {@code alloc} of a genesis. */
  public static void addAccounts(
      ObjectNode accounts, SortedMap<Address, GethOptions.Account> others) {
    var balance = hex(ETHER.multiply(BigInteger.valueOf(Genesis.ETHER_EACH)));
    for (var funded : testAccounts()) {
      accounts.putObject(funded).put("balance", balance);
    }
    others.forEach((address, account) -> write(account, accounts, address));
  }

  private static void write(GethOptions.Account account, ObjectNode accounts, Address address) {
    var entry = accounts.putObject(address.toString());
    entry.put("balance", hex(account.balance()));
    entry.put("nonce", hex(account.nonce()));
    entry.put("code", account.code().toString());
    var storage = entry.putObject("storage");
    account.storage().forEach((slot, value) -> storage.put(slot.toString(), value.toString()));
  }

  private static String hex(long number) {
    return hex(BigInteger.valueOf(number));
  }

  private static String hex(BigInteger number) {
    return "0x" + number.toString(16);
  }

  private static List<String> testAccounts() {
    var master = Bip32ECKeyPair.generateKeyPair(MnemonicUtils.generateSeed(Genesis.MNEMONIC, ""));
    var hardened = Bip32ECKeyPair.HARDENED_BIT;
    int[] path = {44 | hardened, 60 | hardened, hardened, 0};
    var parent = Bip32ECKeyPair.deriveKeyPair(master, path);
    return IntStream.range(0, Genesis.ACCOUNTS)
        .mapToObj(index -> Bip32ECKeyPair.deriveKeyPair(parent, new int[] {index}))
        .map(key -> "0x" + Keys.getAddress(key))
        .toList();
  }
}
