package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.trie.AccountState;
import network.superblock.ethereum.trie.ProofResult;
import network.superblock.ethereum.trie.StateProof;
import tools.jackson.databind.JsonNode;

/** A node as the tests use it: any address may send, and a block holds what the test says. */
final class TestChain implements AutoCloseable {

  private static final long GAS = 10_000_000;

  /** Twenty of these fit into a block. */
  private static final long SHARED_GAS = 1_500_000;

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
  private final NodeClient rpc;
  private int accounts;

  private TestChain(ChainId id, AnvilNode node) {
    this.id = id;
    this.node = node;
    this.rpc = new NodeClient(node.endpoint());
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
    return mine(from, Optional.empty(), creation).created().orElseThrow();
  }

  /** Creates a mailbox whose owner, admin and coordinator is one account. */
  Address deployMailbox(Address coordinator) {
    var mailbox = deploy(coordinator, MailboxContract.creation(coordinator));
    send(coordinator, mailbox, MailboxContract.activate(coordinator, Bytes.EMPTY));
    return mailbox;
  }

  Bytes codeAt(Address contract) {
    return rpc.codeAt(contract);
  }

  void run(Address owner, RollupDeployment.Step step) {
    step.to().ifPresentOrElse(to -> send(owner, to, step.data()), () -> deploy(owner, step.data()));
  }

  /** Sends a transaction that must succeed; its logs. */
  List<ContractLog> send(Address from, Address to, Bytes input) {
    return mine(from, Optional.of(to), input).logs();
  }

  /** Sends a transaction that must succeed; the gas in its receipt. */
  long gasUsedBy(Address from, Address to, Bytes input) {
    return mine(from, Optional.of(to), input).gasUsed();
  }

  /** Mines one block of these transactions, in this order; they may fail. */
  List<Outcome> block(List<Sending> transactions) {
    var hashes = new ArrayList<Hash32>();
    for (var sending : transactions) {
      hashes.add(
          rpc.sendAs(sending.from(), Optional.of(sending.to()), sending.input(), SHARED_GAS));
    }
    rpc.call("evm_mine");
    return hashes.stream().map(this::outcome).toList();
  }

  /** The number of the block that is mined next. */
  BlockNumber nextBlock() {
    return new BlockNumber(rpc.height()).next();
  }

  /** Returns the last block's timestamp. */
  long time() {
    return rpc.time().getEpochSecond();
  }

  /** Sets the next block's timestamp. */
  void skipTo(long time) {
    rpc.call("evm_setNextBlockTimestamp", time);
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
    return !rpc.codeAt(account).isEmpty();
  }

  <R> R read(Address contract, ContractCall<R> call) {
    return readAs(contract, contract, call);
  }

  <R> R readAs(Address from, Address to, ContractCall<R> call) {
    return call.read(rpc.simulate(from, to, call.input(), LATEST));
  }

  /** Why a call that must revert does so. */
  Revert refusal(Address from, Address to, Bytes input) {
    return assertThrows(NodeException.Refused.class, () -> rpc.simulate(from, to, input, LATEST))
        .revert()
        .orElseGet(() -> Revert.of(Bytes.EMPTY));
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

  private MinedTransaction mine(Address from, Optional<Address> to, Bytes input) {
    var hash = rpc.sendAs(from, to, input, GAS);
    rpc.call("evm_mine");
    return rpc.awaitSuccess(hash);
  }

  private Outcome outcome(Hash32 hash) {
    var receipt = rpc.receipt(hash).orElseThrow();
    var trace = rpc.call("debug_traceTransaction", hash.toString(), Map.of("tracer", "callTracer"));
    var output = trace.has("output") ? bytes(trace.required("output")) : Bytes.EMPTY;
    return new Outcome(trace.has("error"), output, receipt.logs(), receipt.gasUsed());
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
