package network.superblock.acceptance;

import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/** One rollup: its sequencer as users reach it, and its chain as its node has it. */
final class RollupView {

  static final RollupDeployment CONTRACTS = RollupDeployment.by(Accounts.owner().address());

  private static final long GAS = 120_000;

  private final ChainId chain;
  private final Address coordinator;
  private final JsonRpcClient sequencer;
  private final JsonRpcClient node;
  private final ChainClient signer;

  RollupView(ChainId chain, URI sequencer, URI node) {
    this.chain = chain;
    this.coordinator = DevKey.named("coordinator " + chain).address();
    this.sequencer = JsonRpcClient.of(sequencer);
    this.node = JsonRpcClient.of(node);
    this.signer = new ChainClient(sequencer, chain.value());
  }

  ChainId chain() {
    return chain;
  }

  /** The sequencer's JSON-RPC. */
  JsonRpcClient sequencer() {
    return sequencer;
  }

  static Hash32 hashOf(Bytes transaction) {
    return Hash32.of(Keccak256.hash(transaction.toArray()));
  }

  /** A signed call of a contract, not sent. */
  Bytes sign(DevKey user, BigInteger nonce, Address contract, Bytes input) {
    return signer.sign(user, nonce, Optional.of(contract), input, GAS);
  }

  /** The nonce of the user's next transaction, after those that wait or are in the draft. */
  BigInteger nextNonce(DevKey user) {
    return signer.nonceOf(user.address());
  }

  /** The nonce after those in blocks. */
  BigInteger minedNonce(DevKey user) {
    return quantity(sequencer.call("eth_getTransactionCount", user.address().toString(), "latest"));
  }

  BigInteger ether(Address account, BigInteger block) {
    return quantity(node.call("eth_getBalance", account.toString(), hex(block)));
  }

  /** Of everyone who can gain or lose any on this chain. */
  BigInteger allEther(BigInteger block) {
    var accounts = new TreeSet<>(Accounts.users());
    accounts.add(Accounts.owner().address());
    accounts.add(coordinator);
    accounts.add(Address.fromHex(block(block).get("miner").asString()));
    return accounts.stream()
        .map(account -> ether(account, block))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  BigInteger tokens(Address account) {
    return read(CONTRACTS.token(), TokenContract.balanceOf(account));
  }

  BigInteger tokens(Address account, BigInteger block) {
    return read(CONTRACTS.token(), TokenContract.balanceOf(account), block);
  }

  <R> R read(Address contract, ContractCall<R> call, BigInteger block) {
    return read(contract, call, hex(block));
  }

  <R> R read(Address contract, ContractCall<R> call) {
    return read(contract, call, "latest");
  }

  private <R> R read(Address contract, ContractCall<R> call, String block) {
    var transaction = Map.of("to", contract.toString(), "input", call.input().toString());
    return call.read(Bytes.fromHex(node.call("eth_call", transaction, block).asString()));
  }

  /** Asks the sequencer, because anvil's own head may be a trial block. */
  BigInteger adoptedHeight() {
    return quantity(sequencer.call("eth_blockNumber"));
  }

  BigInteger height() {
    return quantity(node.call("eth_blockNumber"));
  }

  /** The node's last blocks are gone; nobody must be using it. It can go back by 128. */
  void loseBlocks(int number) {
    node.call("anvil_rollback", number);
  }

  /** A block with the hashes of its transactions. */
  JsonNode block(BigInteger number) {
    return node.call("eth_getBlockByNumber", hex(number), false);
  }

  /**
   * The receipt of a transaction that is in a block; empty for any other. This asks the sequencer,
   * because anvil itself also has receipts for a trial block.
   */
  Optional<JsonNode> receipt(Bytes transaction) {
    var receipt = sequencer.call("eth_getTransactionReceipt", hashOf(transaction).toString());
    return Optional.of(receipt).filter(JsonNode::isObject);
  }

  /** The numbers of the blocks that hold any of the transactions. */
  SortedSet<BigInteger> blocksOf(List<Bytes> transactions) {
    var numbers = new TreeSet<BigInteger>();
    for (var transaction : transactions) {
      receipt(transaction).ifPresent(receipt -> numbers.add(quantity(receipt.get("blockNumber"))));
    }
    return numbers;
  }

  static BigInteger quantity(JsonNode hex) {
    return new BigInteger(hex.asString().substring(2), 16);
  }

  static String hex(BigInteger number) {
    return "0x" + number.toString(16);
  }
}
