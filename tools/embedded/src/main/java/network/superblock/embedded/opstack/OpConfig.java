package network.superblock.embedded.opstack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.OpStackStubs;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.GethGenesis;
import network.superblock.embedded.ethereum.GethOptions.Account;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the files that all programs of one chain share, and prepares L1. The chain needs none of
 * the OP Stack's contracts: two stubs give it deposits and L1 data fees.
 */
record OpConfig(Path root, OpChainOptions options, EthereumNode l1) {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Address L1_BLOCK = predeploy("15");
  private static final Address MESSAGE_PASSER = predeploy("16");
  private static final String RICH = "0x" + BigInteger.TEN.pow(24).toString(16);

  private static final List<String> FORKS_BY_NUMBER =
      List.of(
          "homestead eip150 eip155 eip158 byzantium constantinople petersburg istanbul berlin london"
              .split(" "));
  private static final List<String> FORKS_BY_TIME = List.of("shanghai", "cancun", "prague");
  private static final List<String> OP_FORKS =
      List.of("regolith", "canyon", "ecotone", "fjord", "granite", "holocene", "isthmus");

  // These are OP Mainnet's kind of values. The parameters are a denominator and an elasticity.
  private static final int DENOMINATOR = 250;
  private static final int ELASTICITY = 6;
  private static final String FEE_PARAMETERS = "%08x%08x".formatted(DENOMINATOR, ELASTICITY);
  private static final int BASE_FEE_SCALAR = 1368;
  private static final int BLOB_BASE_FEE_SCALAR = 810_949;
  private static final int DA_FOOTPRINT_SCALAR = 400;

  Path genesis() {
    return root.resolve("genesis.json");
  }

  Path rollup() {
    return root.resolve("rollup.json");
  }

  Path l1Rules() {
    return root.resolve("l1.json");
  }

  Path jwtSecret() {
    return root.resolve("jwt.hex");
  }

  Path gethSettings() {
    return root.resolve("geth.toml");
  }

  /** Returns a public test key, which differs by chain so that chains can share an L1. */
  SigningKey key(String role) {
    return SigningKey.fromHex(hash("superblock op " + role + " " + options.chainId).toString());
  }

  Address portal() {
    return key("portal").address();
  }

  /** Prepares L1, and writes all files but the rollup's rules, which need block 0's hash. */
  void writeGenesis() throws IOException {
    var rpc = JsonRpcClient.of(l1.rpc());
    var origin = prepareL1(rpc);
    var secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    Files.writeString(jwtSecret(), HexFormat.of().formatHex(secret));
    // No flag stops op-geth from listening for peers on every interface.
    Files.writeString(gethSettings(), "[Node.P2P]\nListenAddr = \"\"\n");
    Files.writeString(originFile(), origin.toString());

    var l1Config = ethereumRules(l1.chainId());
    var blobs = l1Config.putObject("blobSchedule");
    blobs.putObject("cancun").put("target", 3).put("max", 6).put("baseFeeUpdateFraction", 3338477);
    blobs.putObject("prague").put("target", 6).put("max", 9).put("baseFeeUpdateFraction", 5007716);
    Files.writeString(l1Rules(), l1Config.toPrettyString());
    Files.writeString(genesis(), genesis(rpc, startTime(origin)).toPrettyString());
  }

  /** Returns the L1 block from which the rollup starts. */
  private JsonNode prepareL1(JsonRpcClient rpc) {
    for (var payer : List.of("batcher", "depositor")) {
      rpc.call("anvil_setBalance", key(payer).address().toString(), RICH);
    }
    var code = runtimeCode(rpc, OpStackStubs.portalCreation());
    rpc.call("anvil_setCode", portal().toString(), code.toString());
    // op-node proves this slot when it starts. It names the key that signs gossiped blocks.
    rpc.call(
        "anvil_setStorageAt",
        key("system config").address().toString(),
        hash("systemconfig.unsafeblocksigner").toString(),
        AbiWord.of(key("gossip").address()).toString());
    rpc.call("evm_mine");
    return rpc.call("eth_getBlockByNumber", "latest", false);
  }

  private ObjectNode genesis(JsonRpcClient rpc, long time) {
    var config = ethereumRules(options.chainId).put("mergeNetsplitBlock", 0).put("bedrockBlock", 0);
    OP_FORKS.forEach(fork -> config.put(fork + "Time", 0));
    config.put("jovianTime", jovianTime(time)).set("optimism", feeRules());
    options.karstAfter.ifPresent(after -> config.put("karstTime", time + after.toSeconds()));
    // From Jovian on the extra data has version 1, and ends with the lowest base fee.
    var extraData = jovianTime(time) == 0 ? "0x01%s0000000000000000" : "0x00%s";
    var genesis =
        JSON.createObjectNode()
            .put("timestamp", "0x" + Long.toHexString(time))
            .put("difficulty", "0x0")
            .put("gasLimit", "0x" + Long.toHexString(options.gasLimit))
            .put("baseFeePerGas", "0x" + Long.toHexString(Genesis.BASE_FEE))
            .put("extraData", extraData.formatted(FEE_PARAMETERS))
            .set("config", config);

    var accounts = new TreeMap<>(options.accounts);
    accounts.put(L1_BLOCK, contract(runtimeCode(rpc, OpStackStubs.l1BlockCreation()), Map.of()));
    // Each header holds this account's storage root, and op-geth refuses an empty one.
    accounts.put(MESSAGE_PASSER, contract(Bytes.of((byte) 0), Map.of(Hash32.ZERO, AbiWord.of(1))));
    // Every OP Stack chain has the deployer from its genesis on, and anvil has the same one.
    accounts.putIfAbsent(Create2Deployer.ADDRESS, contract(Create2Deployer.CODE, Map.of()));
    GethGenesis.addAccounts(genesis.putObject("alloc"), accounts);
    return genesis;
  }

  /** Writes op-node's {@code rollup.json}. The chain exists once that file does. */
  void writeRollup(EthereumNode client) throws IOException {
    var origin = JSON.readTree(originFile());
    var first = JsonRpcClient.of(client.rpc()).call("eth_getBlockByNumber", "0x0", false);
    var time = quantity(first, "timestamp");
    var rollup =
        JSON.createObjectNode()
            .put("l1_chain_id", l1.chainId())
            .put("l2_chain_id", options.chainId)
            .put("block_time", options.blockTime.toSeconds())
            .put("seq_window_size", options.sequencingWindow)
            .put("max_sequencer_drift", 1800)
            .put("channel_timeout", 300)
            .put("batch_inbox_address", key("batch inbox").address().toString())
            .put("deposit_contract_address", portal().toString())
            .put("l1_system_config_address", key("system config").address().toString())
            .put("delta_time", 0)
            .put("jovian_time", jovianTime(time))
            .set("chain_op_config", feeRules());
    OP_FORKS.forEach(fork -> rollup.put(fork + "_time", 0));
    options.karstAfter.ifPresent(after -> rollup.put("karst_time", time + after.toSeconds()));
    var genesis = rollup.putObject("genesis").put("l2_time", time);
    genesis.set("l1", reference(origin)).set("l2", reference(first));
    genesis
        .putObject("system_config")
        .put("batcherAddr", key("batcher").address().toString())
        .put("gasLimit", options.gasLimit)
        .put("overhead", Hash32.ZERO.toString())
        .put("scalar", "0x01%054x%08x".formatted(BLOB_BASE_FEE_SCALAR, BASE_FEE_SCALAR))
        .put("eip1559Params", "0x" + FEE_PARAMETERS)
        .put("operatorFeeParams", Hash32.ZERO.toString())
        .put("minBaseFee", 0)
        .put("daFootprintGasScalar", DA_FOOTPRINT_SCALAR);
    var draft = Files.writeString(root.resolve("rollup-next.json"), rollup.toPrettyString());
    Files.move(draft, rollup());
  }

  private Path originFile() {
    return root.resolve("l1-origin.json");
  }

  /** Rounds up to a multiple of the block time, so that all chains' blocks are due together. */
  private long startTime(JsonNode origin) {
    var step = options.blockTime.toSeconds();
    return Math.ceilDiv(quantity(origin, "timestamp"), step) * step;
  }

  private long jovianTime(long genesisTime) {
    return options.jovianAfter.isZero() ? 0 : genesisTime + options.jovianAfter.toSeconds();
  }

  private static ObjectNode ethereumRules(long chainId) {
    var rules = JSON.createObjectNode().put("chainId", chainId).put("terminalTotalDifficulty", 0);
    FORKS_BY_NUMBER.forEach(fork -> rules.put(fork + "Block", 0));
    FORKS_BY_TIME.forEach(fork -> rules.put(fork + "Time", 0));
    return rules;
  }

  private static ObjectNode feeRules() {
    return JSON.createObjectNode()
        .put("eip1559Elasticity", ELASTICITY)
        .put("eip1559Denominator", DENOMINATOR)
        .put("eip1559DenominatorCanyon", DENOMINATOR);
  }

  private static ObjectNode reference(JsonNode block) {
    return JSON.createObjectNode()
        .put("number", quantity(block, "number"))
        .set("hash", block.required("hash"));
  }

  private static long quantity(JsonNode block, String field) {
    return Long.decode(block.required(field).asString());
  }

  /** A call without a recipient runs the creation code, and returns the contract's code. */
  private static Bytes runtimeCode(JsonRpcClient rpc, Bytes creation) {
    var call = Map.of("data", creation.toString());
    return Bytes.fromHex(rpc.call("eth_call", call, "latest").asString());
  }

  private static Account contract(Bytes code, Map<Hash32, Hash32> storage) {
    return new Account(BigInteger.ZERO, 0, code, new TreeMap<>(storage));
  }

  private static Address predeploy(String lastByte) {
    return Address.fromHex("0x42" + "00".repeat(18) + lastByte);
  }

  private static Hash32 hash(String text) {
    return Hash32.of(Keccak256.hash(text.getBytes(UTF_8)));
  }
}
