package network.superblock.cli;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;
import static org.web3j.protocol.core.DefaultBlockParameterName.PENDING;
import static org.web3j.protocol.core.methods.request.Transaction.createEthCallTransaction;

import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.ContractCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;

/**
 * Reads and calls contracts at a node's JSON-RPC. Each method throws {@link RefusedException} if
 * the node answers with an error, and {@link UnreachableException} if it does not answer.
 *
 * @param name stands for the node in messages
 * @param option the option that gave the URL
 */
record NodeClient(String name, String option, URI url) {

  private static final Duration INCLUSION = Duration.ofMinutes(5);

  ChainId chain() {
    return new ChainId(ask(Web3j::ethChainId).getChainId().longValueExact());
  }

  Bytes codeAt(Address address) {
    return codeAt(address, LATEST);
  }

  Bytes codeAt(Address address, DefaultBlockParameter block) {
    return Bytes.fromHex(call("eth_getCode", address.toString(), block.getValue()).asString());
  }

  long nonce(Address account, DefaultBlockParameter block) {
    return ask(web3 -> web3.ethGetTransactionCount(account.toString(), block))
        .getTransactionCount()
        .longValueExact();
  }

  BigInteger balance(Address account, DefaultBlockParameter block) {
    return ask(web3 -> web3.ethGetBalance(account.toString(), block)).getBalance();
  }

  BigInteger gasPrice() {
    return ask(Web3j::ethGasPrice).getGasPrice();
  }

  /** Finds a block by a tag such as {@code finalized}, or by its number in hex. */
  Optional<BlockRef> block(String tag) {
    var block = call("eth_getBlockByNumber", tag, false);
    if (!block.isObject()) {
      return Optional.empty();
    }
    var number = new BlockNumber(Long.decode(block.required("number").asString()));
    return Optional.of(new BlockRef(number, Hash32.fromHex(block.required("hash").asString())));
  }

  /** Returns how many wei an account lacks to {@link #send} this much gas now; zero if none. */
  BigInteger shortfall(Address account, long gas) {
    var cost = gasPrice().multiply(BigInteger.valueOf(4 * gas));
    return cost.subtract(balance(account, LATEST)).max(BigInteger.ZERO);
  }

  JsonNode call(String method, Object... parameters) {
    return explained(() -> JsonRpcClient.of(url).call(method, parameters));
  }

  long estimate(Address from, Address contract, Bytes data) {
    return estimate(from, Optional.of(contract), Wei.ZERO, data);
  }

  /** Estimates a call, or a contract's creation if {@code to} is empty. */
  long estimate(Address from, Optional<Address> to, Wei value, Bytes data) {
    var call = new HashMap<String, String>();
    call.put("from", from.toString());
    to.ifPresent(address -> call.put("to", address.toString()));
    call.put("value", Numeric.encodeQuantity(value.amount()));
    call.put("data", data.toString());
    return Long.decode(call("eth_estimateGas", call).asString());
  }

  /**
   * Offers twice the gas and the price that the node asks now, and waits five minutes for a block.
   */
  String send(SigningKey key, Address contract, Bytes data) {
    // The pending nonce would let a second command queue a second rollback behind the first.
    return send(key, nonce(key.address(), LATEST), Optional.of(contract), Wei.ZERO, data);
  }

  /** Sends with a given nonce, and creates a contract if {@code to} is empty. */
  String send(SigningKey key, long nonce, Optional<Address> to, Wei value, Bytes data) {
    var gas = 2 * estimate(key.address(), to, value, data);
    var price = new Wei(gasPrice()).times(2);
    var missing = price.times(gas).plus(value).amount().subtract(balance(key.address(), LATEST));
    if (missing.signum() > 0) {
      throw new RefusedException(
          "%s needs %d more wei on %s".formatted(key.address(), missing, name));
    }
    var chain = chain();
    // A higher tip would raise a quiet node's next suggestion, and so double with each transaction.
    var tip = new Wei(ask(Web3j::ethMaxPriorityFeePerGas).getMaxPriorityFeePerGas());
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE, nonce, gas, price, tip, to, value, data, List.of());
    var raw = SignedTransaction.sign(body, key, chain).raw().toString();
    var hash = ask(web3 -> web3.ethSendRawTransaction(raw)).getTransactionHash();
    if (!awaitReceipt(hash).isStatusOK()) {
      throw new RefusedException(name + " reverted the transaction " + hash);
    }
    return hash;
  }

  boolean hasPending(Address account) {
    return nonce(account, PENDING) > nonce(account, LATEST);
  }

  /** Waits for what an interrupted run has sent, so that the next plan knows its effect. */
  void awaitPending(Address account, Output output) {
    if (!hasPending(account)) {
      return;
    }
    output.say("waiting", "for a pending transaction of %s on %s".formatted(account, name));
    if (!Waiting.until(INCLUSION, () -> !hasPending(account))) {
      throw new RefusedException(
          "the transaction of %s with the nonce %d is still pending. Wait for lower fees, or cancel"
                  .formatted(account, nonce(account, LATEST))
              + " it with a wallet. Then run this again");
    }
  }

  private TransactionReceipt awaitReceipt(String hash) {
    var unseen = "sent " + hash + ", but saw no receipt. Look it up at " + name;
    try {
      return Waiting.forValue(INCLUSION, () -> receipt(hash))
          .orElseThrow(() -> new UnreachableException(unseen));
    } catch (RefusedException | UnreachableException _) {
      throw new UnreachableException(unseen);
    }
  }

  private Optional<TransactionReceipt> receipt(String hash) {
    try {
      return ask(web3 -> web3.ethGetTransactionReceipt(hash)).getTransactionReceipt();
    } catch (RefusedException e) {
      // A new geth answers so for an unknown transaction until it has indexed its blocks.
      if (String.valueOf(e.getMessage()).contains("transaction indexing is in progress")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  <R> R read(Address contract, ContractCall<R> function) {
    return read(contract, function, LATEST);
  }

  <R> R read(Address contract, ContractCall<R> function, DefaultBlockParameter block) {
    var call = createEthCallTransaction(null, contract.toString(), function.input().toString());
    try {
      return function.read(Bytes.fromHex(ask(web3 -> web3.ethCall(call, block)).getValue()));
    } catch (AbiMismatchException _) {
      throw new RefusedException(name + " has no contract at " + contract + ". Check " + option);
    }
  }

  private <R extends Response<?>> R ask(Function<Web3j, Request<?, R>> method) {
    return explained(() -> JsonRpcClient.of(url).call(method));
  }

  private <T> T explained(Supplier<T> call) {
    try {
      return call.get();
    } catch (JsonRpcException e) {
      throw new RefusedException(name + " refuses: " + e.nodeMessage());
    } catch (UncheckedIOException | MalformedResponseException e) {
      throw new UnreachableException(
          name + " does not answer (" + e.getMessage() + "). Check " + option);
    }
  }
}
