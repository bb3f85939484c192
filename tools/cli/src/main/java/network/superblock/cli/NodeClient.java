package network.superblock.cli;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;
import static org.web3j.protocol.core.methods.request.Transaction.createEthCallTransaction;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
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
import org.web3j.protocol.core.DefaultBlockParameterName;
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

  ChainId chain() {
    return new ChainId(ask(Web3j::ethChainId).getChainId().longValueExact());
  }

  Bytes codeAt(Address address) {
    return Bytes.fromHex(call("eth_getCode", address.toString(), "latest").asString());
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
    var balance = Numeric.toBigInt(call("eth_getBalance", account.toString(), "latest").asString());
    var cost = ask(Web3j::ethGasPrice).getGasPrice().multiply(BigInteger.valueOf(4 * gas));
    return cost.subtract(balance).max(BigInteger.ZERO);
  }

  JsonNode call(String method, Object... parameters) {
    return explained(() -> JsonRpcClient.of(url).call(method, parameters));
  }

  long estimate(Address from, Address contract, Bytes data) {
    var call = createEthCallTransaction(from.toString(), contract.toString(), data.toString());
    return ask(web3 -> web3.ethEstimateGas(call)).getAmountUsed().longValueExact();
  }

  /**
   * Offers twice the gas and the price that the node asks now, and waits five minutes for a block.
   */
  String send(SigningKey key, Address contract, Bytes data) {
    var gas = 2 * estimate(key.address(), contract, data);
    // The pending nonce would let a second command queue a second rollback behind the first.
    var sent = ask(web3 -> web3.ethGetTransactionCount(key.address().toString(), LATEST));
    var nonce = sent.getTransactionCount().longValueExact();
    var price = new Wei(ask(Web3j::ethGasPrice).getGasPrice()).times(2);
    var missing = shortfall(key.address(), gas / 2);
    if (missing.signum() > 0) {
      throw new RefusedException(
          "%s needs %d more wei on %s".formatted(key.address(), missing, name));
    }
    var chain = chain();
    // A higher tip would raise a quiet node's next suggestion, and so double with each transaction.
    var tip = new Wei(ask(Web3j::ethMaxPriorityFeePerGas).getMaxPriorityFeePerGas());
    var body = Transaction.call(nonce, gas, price, tip, contract, data);
    var raw = SignedTransaction.sign(body, key, chain).raw().toString();
    var hash = ask(web3 -> web3.ethSendRawTransaction(raw)).getTransactionHash();
    if (!awaitReceipt(hash).isStatusOK()) {
      throw new RefusedException(name + " reverted the transaction " + hash);
    }
    return hash;
  }

  private TransactionReceipt awaitReceipt(String hash) {
    var untilMined =
        RetryConfig.<Optional<TransactionReceipt>>custom()
            .maxAttempts(300)
            .waitDuration(Duration.ofSeconds(1))
            .retryOnResult(Optional::isEmpty)
            .retryOnException(_ -> false);
    var unseen = "sent " + hash + ", but saw no receipt. Look it up at " + name;
    try {
      return Retry.of("receipt", untilMined.build())
          .executeSupplier(
              () -> ask(web3 -> web3.ethGetTransactionReceipt(hash)).getTransactionReceipt())
          .orElseThrow(() -> new UnreachableException(unseen));
    } catch (RefusedException | UnreachableException _) {
      throw new UnreachableException(unseen);
    }
  }

  <R> R read(Address contract, ContractCall<R> function) {
    return read(contract, function, LATEST);
  }

  <R> R read(Address contract, ContractCall<R> function, DefaultBlockParameterName block) {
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
