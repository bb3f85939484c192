package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.trie.AccountState;
import network.superblock.ethereum.trie.ProofResult;
import network.superblock.ethereum.trie.StateProof;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/** A node as the tests use it: any address may send, and a block holds what the test says. */
final class TestChain implements AutoCloseable {

  private static final String GAS = "0x989680";

  /** Twenty of these fit into a block. */
  private static final String SHARED_GAS = "0x16e360";

  /** A transaction to be mined. */
  record Sending(Address from, Address to, Bytes input) {}

  /** What a mined transaction did. */
  record Outcome(boolean failed, Bytes output, List<ContractLog> logs, long gasUsed) {

    /** Why it failed; nothing if it did not. */
    String refusal() {
      return failed ? Revert.of(output).text() : "";
    }
  }

  private final ChainId id;
  private final AnvilNode node;
  private final JsonRpcClient rpc;
  private int accounts;

  private TestChain(ChainId id, AnvilNode node) {
    this.id = id;
    this.node = node;
    this.rpc = JsonRpcClient.of(node.endpoint());
  }

  static TestChain start(long id) {
    var chain = new ChainId(id);
    return new TestChain(chain, AnvilNode.start(chain));
  }

  ChainId id() {
    return id;
  }

  /** An account that has sent nothing yet; the n-th one of every chain is the same. */
  Address newAccount() {
    accounts++;
    return funded(
        Address.of(ByteBuffer.allocate(20).put((byte) 0xac).putInt(16, accounts).array()));
  }

  Address funded(Address account) {
    rpc.call("anvil_setBalance", account.toString(), "0xde0b6b3a7640000");
    return account;
  }

  Address deploy(Address from, Bytes creation) {
    var receipt = mine(Map.of("from", from.toString(), "data", creation.toString(), "gas", GAS));
    return Address.fromHex(receipt.required("contractAddress").stringValue());
  }

  /** Creates a mailbox whose owner, admin and coordinator is one account. */
  Address deployMailbox(Address coordinator) {
    var mailbox = deploy(coordinator, MailboxContract.creation(coordinator));
    send(coordinator, mailbox, MailboxContract.activate(coordinator, Bytes.EMPTY));
    return mailbox;
  }

  Bytes codeAt(Address contract) {
    return Bytes.fromHex(rpc.call("eth_getCode", contract.toString(), "latest").stringValue());
  }

  void run(Address owner, RollupDeployment.Step step) {
    step.to().ifPresentOrElse(to -> send(owner, to, step.data()), () -> deploy(owner, step.data()));
  }

  /** Sends a transaction that must succeed; its logs. */
  List<ContractLog> send(Address from, Address to, Bytes input) {
    return logs(receiptOf(from, to, input));
  }

  /** Sends a transaction that must succeed; the gas in its receipt. */
  long gasUsedBy(Address from, Address to, Bytes input) {
    return number(receiptOf(from, to, input).required("gasUsed"));
  }

  private JsonNode receiptOf(Address from, Address to, Bytes input) {
    return mine(
        Map.of(
            "from", from.toString(),
            "to", to.toString(),
            "data", input.toString(),
            "gas", GAS));
  }

  /** Mines one block of these transactions, in this order; they may fail. */
  List<Outcome> block(List<Sending> transactions) {
    var hashes = new ArrayList<String>();
    for (var sending : transactions) {
      var transaction = new HashMap<>(request(sending.from(), sending.to(), sending.input()));
      transaction.put("gas", SHARED_GAS);
      hashes.add(rpc.call("eth_sendTransaction", transaction).stringValue());
    }
    rpc.call("evm_mine");
    return hashes.stream().map(this::outcome).toList();
  }

  /** The number of the block that is mined next. */
  BlockNumber nextBlock() {
    return new BlockNumber(number(rpc.call("eth_blockNumber"))).next();
  }

  /** The state now, for {@link #revertTo}. */
  String snapshot() {
    return rpc.call("evm_snapshot").stringValue();
  }

  /** Takes back all blocks since the snapshot, which cannot be used again. */
  void revertTo(String snapshot) {
    assertThat(rpc.call("evm_revert", snapshot).booleanValue()).isTrue();
  }

  boolean hasCode(Address account) {
    return !bytes(rpc.call("eth_getCode", account.toString(), "latest")).isEmpty();
  }

  <R> R read(Address contract, ContractCall<R> call) {
    return readAs(contract, contract, call);
  }

  <R> R readAs(Address from, Address to, ContractCall<R> call) {
    return call.read(bytes(rpc.call("eth_call", request(from, to, call.input()), "latest")));
  }

  /** Why a call that must revert does so. */
  Revert refusal(Address from, Address to, Bytes input) {
    var error =
        assertThrows(
            JsonRpcException.class, () -> rpc.call("eth_call", request(from, to, input), "latest"));
    var data = error.data();
    return Revert.of(data == null ? Bytes.EMPTY : Bytes.fromHex(data));
  }

  /** The outermost frame of a simulated call. */
  JsonNode trace(Address from, Address to, Bytes input) {
    return rpc.call(
        "debug_traceCall", request(from, to, input), "latest", Map.of("tracer", "callTracer"));
  }

  /** What the node proves of a storage slot under the last block's state root. */
  ProofResult<Hash32> prove(Address contract, Hash32 slot) {
    var block = rpc.call("eth_getBlockByNumber", "latest", false);
    var proof = rpc.call("eth_getProof", contract.toString(), List.of(slot.toString()), "latest");
    var account =
        StateProof.account(
            hash(block.required("stateRoot")), contract, nodes(proof.required("accountProof")));
    assertThat(account).isInstanceOf(ProofResult.Present.class);
    var state = ((ProofResult.Present<AccountState>) account).value();
    var storage = proof.required("storageProof").get(0);
    return StateProof.storage(state.storageRoot(), slot, nodes(storage.required("proof")));
  }

  @Override
  public void close() {

    node.close();
  }

  private JsonNode mine(Map<String, String> transaction) {
    var hash = rpc.call("eth_sendTransaction", transaction).stringValue();
    rpc.call("evm_mine");
    var receipt = rpc.call("eth_getTransactionReceipt", hash);
    assertThat(receipt.required("status").stringValue()).as("receipt %s", receipt).isEqualTo("0x1");
    return receipt;
  }

  private Outcome outcome(String hash) {
    var receipt = rpc.call("eth_getTransactionReceipt", hash);
    var trace = rpc.call("debug_traceTransaction", hash, Map.of("tracer", "callTracer"));
    var output = trace.has("output") ? bytes(trace.required("output")) : Bytes.EMPTY;
    return new Outcome(
        trace.has("error"), output, logs(receipt), number(receipt.required("gasUsed")));
  }

  private static List<ContractLog> logs(JsonNode receipt) {
    var logs = new ArrayList<ContractLog>();
    for (var log : receipt.required("logs")) {
      var topics = new ArrayList<Hash32>();
      for (var topic : log.required("topics")) {
        topics.add(hash(topic));
      }
      logs.add(
          new ContractLog(address(log.required("address")), topics, bytes(log.required("data"))));
    }
    return logs;
  }

  private static long number(JsonNode quantity) {
    return Long.decode(quantity.stringValue());
  }

  private static Map<String, String> request(Address from, Address to, Bytes input) {
    return Map.of("from", from.toString(), "to", to.toString(), "data", input.toString());
  }

  private static List<Bytes> nodes(JsonNode proof) {
    var nodes = new ArrayList<Bytes>();
    for (var node : proof) {
      nodes.add(bytes(node));
    }
    return nodes;
  }

  static Address address(JsonNode hex) {
    return Address.fromHex(hex.stringValue());
  }

  static Bytes bytes(JsonNode hex) {
    return Bytes.fromHex(hex.stringValue());
  }

  private static Hash32 hash(JsonNode hex) {
    return Hash32.fromHex(hex.stringValue());
  }
}
