package network.superblock.clients.execution.rpc;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.clients.execution.AccountProof;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.jsonrpc.JsonRpcClient.Call;
import network.superblock.jsonrpc.UnauthorizedException;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/** Makes blocking JSON-RPC calls to an execution client. */
public final class EthereumRpc {

  private static final int METHOD_NOT_FOUND = -32601;

  private static final String LATEST = "latest";

  private final JsonRpcClient client;
  private final ChainId chain;
  private final String startHint;

  /**
   * Creates a connection to a client that must run {@code chain}.
   *
   * @param startHint a hint on how to start the client, shown if it lacks a method
   */
  public EthereumRpc(JsonRpcClient client, ChainId chain, String startHint) {
    this.client = client;
    this.chain = chain;
    this.startHint = startHint;
  }

  /** Calls an idempotent JSON-RPC method, which may be retried. */
  public JsonNode call(String method, Object... params) {
    return translateErrors(() -> client.call(method, params));
  }

  /** Calls a JSON-RPC method without retrying it. */
  public JsonNode callOnce(String method, Object... params) {
    return translateErrors(() -> client.callOnce(method, params));
  }

  /**
   * Forwards a user's JSON-RPC request to the execution client. If the client lacks the method, its
   * error is passed on to the user, and is not treated as a misconfiguration.
   */
  public JsonNode forward(String method, Object... params) {
    return client.forward(method, params);
  }

  /** Forwards a user's small reads in one batch, as {@link #forward} does for one. */
  public List<JsonNode> forwardAll(List<Call> calls) {
    return client.forwardAll(calls);
  }

  /** Sends several calls in one batch, which the client may run concurrently. */
  public List<JsonNode> callAll(List<Call> calls) {
    return translateErrors(() -> client.callAll(calls));
  }

  /** Returns the head block, and checks the client's chain id. */
  public BlockHeader head() {
    var calls = List.of(Call.of("eth_chainId"), Call.of("eth_getBlockByNumber", LATEST, false));
    var responses = callAll(calls);
    requireChain(responses.get(0));
    return BlockJson.header(responses.get(1));
  }

  /** Reads the nonces and balances of accounts at the head, and its base fee. */
  public AccountStates accounts(List<Address> accounts) {
    return accountsIn(callAll(accountCalls(accounts)), accounts);
  }

  /** Returns the calls that read the accounts, for a batch that ends with further calls. */
  public static List<Call> accountCalls(List<Address> accounts) {
    var calls = new ArrayList<Call>();
    for (var account : accounts) {
      calls.add(Call.of("eth_getTransactionCount", account.toString(), LATEST));
      calls.add(Call.of("eth_getBalance", account.toString(), LATEST));
    }
    calls.add(Call.of("eth_getBlockByNumber", LATEST, false));
    return calls;
  }

  /** Decodes the responses to a batch that starts with the {@link #accountCalls}. */
  public AccountStates accountsIn(List<JsonNode> responses, List<Address> accounts) {
    var states = new HashMap<Account, AccountStates.State>();
    for (var i = 0; i < accounts.size(); i++) {
      var nonce = Hex.quantity(responses.get(2 * i));
      var balance = new Wei(Hex.integer(responses.get(2 * i + 1)));
      states.put(new Account(chain, accounts.get(i)), new AccountStates.State(nonce, balance));
    }
    var head = responses.get(2 * accounts.size());
    var baseFee = new Wei(Hex.integer(Hex.required(head, "baseFeePerGas")));
    return new AccountStates(Map.of(chain, new AccountStates.Prices(baseFee)), states);
  }

  /** Reads an account's pending nonce and its balance at the head. */
  public AccountStates.State sender(Address account) {
    var responses =
        forwardAll(
            List.of(
                Call.of("eth_getTransactionCount", account.toString(), "pending"),
                Call.of("eth_getBalance", account.toString(), LATEST)));
    return new AccountStates.State(
        Hex.quantity(responses.getFirst()), new Wei(Hex.integer(responses.getLast())));
  }

  public void requireChain() {
    requireChain(call("eth_chainId"));
  }

  private void requireChain(JsonNode id) {
    if (Hex.quantity(id) != chain.value()) {
      throw new WrongClientException(
          "the execution client runs chain %d, not %s: check its address in the service's settings"
              .formatted(Hex.quantity(id), chain));
    }
  }

  public Optional<BlockHeader> header(BlockNumber number) {
    var block = call("eth_getBlockByNumber", Hex.of(number.value()), false);
    return block.isNull() ? Optional.empty() : Optional.of(BlockJson.header(block));
  }

  /**
   * Reads a block and all its transactions from anvil. Unsuitable for geth, which limits the size
   * of RPC batches and whose blocks may have EIP-7685 requests.
   */
  public Payload payload(BlockHeader adopted) {
    var hash = adopted.hash().toString();
    var size = Hex.quantity(call("eth_getBlockTransactionCountByHash", hash));
    var calls = new ArrayList<Call>();
    for (var i = 0L; i < size; i++) {
      calls.add(Call.of("eth_getRawTransactionByBlockHashAndIndex", hash, Hex.of(i)));
    }
    List<Bytes> transactions =
        calls.isEmpty() ? List.of() : callAll(calls).stream().map(Hex::bytes).toList();
    return new Payload(new EthereumBlock(adopted, transactions), List.of());
  }

  /**
   * Reads the latest block. The node returns only transaction hashes, so the caller supplies the
   * raw transactions that it has submitted.
   *
   * @throws UnavailableException if the block holds a transaction that the caller did not supply
   */
  public Payload newest(List<Bytes> offered) {
    var block = call("eth_getBlockByNumber", LATEST, false);
    var byHash = new HashMap<Hash32, Bytes>();
    for (var transaction : offered) {
      byHash.put(Keccak256.hash(transaction), transaction);
    }
    var transactions = new ArrayList<Bytes>();
    for (var hash : Hex.required(block, "transactions")) {
      var transaction = byHash.get(Hex.hash(hash));
      if (transaction == null) {
        throw new UnavailableException("somebody else makes blocks on the execution client");
      }
      transactions.add(transaction);
    }
    return new Payload(new EthereumBlock(BlockJson.header(block), transactions), List.of());
  }

  public List<Receipt> receipts(Hash32 block) {
    return BlockJson.receipts(call("eth_getBlockReceipts", block.toString()));
  }

  /** Makes an RPC call that runs a user's code: no retries, and no circuit breaker penalty. */
  public JsonNode callUntrusted(String method, Object... params) {
    return translateErrors(() -> client.callUntrusted(method, params));
  }

  /**
   * Calls a {@code debug_traceBlock*} method, and returns one trace per transaction. The block is
   * given by hash or as RLP, depending on the method.
   */
  public List<JsonNode> traceBlock(String method, String block, Map<String, ?> options) {
    return callUntrusted(method, block, options)
        .valueStream()
        .map(trace -> Hex.required(trace, "result"))
        .toList();
  }

  /** Returns the encoded receipts of a block that is given as a hash or a tag. */
  public List<Bytes> receipts(String block) {
    return Hex.bytesList(call("debug_getRawReceipts", block));
  }

  /** Proves an account and some of its storage slots in a block's state (EIP-1186). */
  public AccountProof prove(Hash32 block, Address account, List<Hash32> slots) {
    return prove(block.toString(), account, slots);
  }

  /** Proves an account and storage slots at a block given as a tag or a hex number. */
  public AccountProof prove(String block, Address account, List<Hash32> slots) {

    var keys = slots.stream().map(Hash32::toString).toList();
    var proof = call("eth_getProof", account.toString(), keys, block);
    var proofs = new ArrayList<StorageProof>();
    for (var slot : Hex.required(proof, "storageProof")) {
      proofs.add(
          new StorageProof(
              Hex.word(Hex.required(slot, "key")),
              Hex.word(Hex.required(slot, "value")),
              Hex.bytesList(Hex.required(slot, "proof"))));
    }
    return new AccountProof(Hex.bytesList(Hex.required(proof, "accountProof")), proofs);
  }

  private <T> T translateErrors(Supplier<T> call) {
    try {
      return call.get();
    } catch (UnavailableException e) {
      if (!(e.getCause() instanceof UnauthorizedException refusal)) {
        throw e;
      }
      throw new WrongClientException(
          ("the execution client refuses our token (%s): give the service the file that the client"
                  + " was started with (geth: --authrpc.jwtsecret), and compare both clocks")
              .formatted(refusal.getMessage()));
    } catch (JsonRpcException e) {
      if (e.code() != METHOD_NOT_FOUND) {
        throw e;
      }
      throw new WrongClientException(
          "the execution client lacks a method (%s): %s".formatted(e.nodeMessage(), startHint));
    }
  }
}
