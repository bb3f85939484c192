package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import tools.jackson.databind.JsonNode;

/** One rollup: its sequencer as users reach it, and its chain as its node has it. */
final class RollupView {

  static final RollupDeployment CONTRACTS = RollupDeployment.by(Accounts.owner().address());

  private static final long GAS = 120_000;

  private final ChainId chain;
  private final Address coordinator;
  private final NodeClient sequencer;
  private final NodeClient node;

  RollupView(ChainId chain, URI sequencer, URI node) {
    this.chain = chain;
    this.coordinator = DevKey.named("coordinator " + chain).address();
    this.sequencer = new NodeClient(sequencer);
    this.node = new NodeClient(node);
  }

  ChainId chain() {
    return chain;
  }

  /** The sequencer's JSON-RPC. */
  NodeClient sequencer() {
    return sequencer;
  }

  static Hash32 hashOf(Bytes transaction) {
    return Hash32.of(Keccak256.hash(transaction.toArray()));
  }

  /** A signed call of a contract, not sent. */
  Bytes sign(DevKey user, long nonce, Address contract, Bytes input) {
    return user.sign(chain, nonce, Optional.of(contract), input, GAS);
  }

  /** The nonce of the user's next transaction, after those that wait or are in the draft. */
  long nextNonce(DevKey user) {
    return sequencer.nextNonce(user.address());
  }

  /** The nonce after those in blocks. */
  long minedNonce(DevKey user) {
    return sequencer.minedNonce(user.address());
  }

  BigInteger ether(Address account, long block) {
    return node.balance(account, NodeClient.at(block)).amount();
  }

  /** Of everyone who can gain or lose any on this chain. */
  BigInteger allEther(long block) {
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

  BigInteger tokens(Address account, long block) {
    return read(CONTRACTS.token(), TokenContract.balanceOf(account), block);
  }

  /** Returns every account that a transfer has given tokens to, up to the given block. */
  List<Address> tokenRecipients(long block) {
    var transfer = hashOf(Bytes.of("Transfer(address,address,uint256)".getBytes(UTF_8)));
    var filter =
        Map.of(
            "address", CONTRACTS.token().toString(),
            "topics", List.of(transfer.toString()),
            "fromBlock", "0x0",
            "toBlock", NodeClient.at(block).getValue());
    return node.call("eth_getLogs", filter)
        .valueStream()
        .map(log -> Address.fromHex("0x" + log.get("topics").get(2).asString().substring(26)))
        .toList();
  }

  <R> R read(Address contract, ContractCall<R> call, long block) {
    return node.read(contract, call, NodeClient.at(block));
  }

  <R> R read(Address contract, ContractCall<R> call) {
    return node.read(contract, call);
  }

  /** Asks the sequencer, because anvil's own head may be a trial block. */
  long adoptedHeight() {
    return sequencer.height();
  }

  long height() {
    return node.height();
  }

  /** The node's last blocks are gone; nobody must be using it. It can go back by 128. */
  void loseBlocks(int number) {
    node.call("anvil_rollback", number);
  }

  /** A block with the hashes of its transactions. */
  JsonNode block(long number) {
    return node.call("eth_getBlockByNumber", NodeClient.at(number).getValue(), false);
  }

  /**
   * The receipt of a transaction that is in a block; empty for any other. This asks the sequencer,
   * because anvil itself also has receipts for a trial block.
   */
  Optional<MinedTransaction> receipt(Bytes transaction) {
    return sequencer.receipt(hashOf(transaction));
  }

  /** The numbers of the blocks that hold any of the transactions. */
  SortedSet<Long> blocksOf(List<Bytes> transactions) {
    var numbers = new TreeSet<Long>();
    for (var transaction : transactions) {
      receipt(transaction).ifPresent(receipt -> numbers.add(receipt.height()));
    }
    return numbers;
  }

  static BigInteger quantity(JsonNode hex) {
    return new BigInteger(hex.asString().substring(2), 16);
  }
}
