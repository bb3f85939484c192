package network.superblock.cli;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;
import static org.web3j.protocol.core.methods.request.Transaction.createEthCallTransaction;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.ContractCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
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
import picocli.CommandLine.Option;

/** Reads and calls contracts at the L1 node that {@code --l1} names. */
final class L1Option {

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_L1:-http://127.0.0.1:18545}",
      description = "L1's JSON-RPC (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  URI url() {
    return url;
  }

  long estimate(Address from, Address contract, Bytes data) {
    var call = createEthCallTransaction(from.toString(), contract.toString(), data.toString());
    return ask(web3 -> web3.ethEstimateGas(call)).getAmountUsed().longValueExact();
  }

  /** Offers twice the gas and the price that L1 asks now, and waits five minutes for a block. */
  String send(SigningKey key, Address contract, Bytes data) {
    var gas = 2 * estimate(key.address(), contract, data);
    // The pending nonce would let a second command queue a second rollback behind the first.
    var sent = ask(web3 -> web3.ethGetTransactionCount(key.address().toString(), LATEST));
    var nonce = sent.getTransactionCount().longValueExact();
    var price = new Wei(ask(Web3j::ethGasPrice).getGasPrice()).times(2);
    var chain = new ChainId(ask(Web3j::ethChainId).getChainId().longValueExact());
    var body = Transaction.call(nonce, gas, price, price, contract, data);
    var raw = SignedTransaction.sign(body, key, chain).raw().toString();
    var hash = ask(web3 -> web3.ethSendRawTransaction(raw)).getTransactionHash();
    if (!awaitReceipt(hash).isStatusOK()) {
      throw new RefusedException("L1 reverted the transaction " + hash);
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
    var unseen = "sent " + hash + ", but saw no receipt. Look it up on L1";
    try {
      return Retry.of("receipt", untilMined.build())
          .executeSupplier(
              () -> ask(web3 -> web3.ethGetTransactionReceipt(hash)).getTransactionReceipt())
          .orElseThrow(() -> new UnreachableException(unseen));
    } catch (RefusedException | UnreachableException _) {
      throw new UnreachableException(unseen);
    }
  }

  static Address address(String hex) {
    try {
      return Address.fromHex(hex);
    } catch (IllegalArgumentException _) {
      throw new RefusedException("a contract's address is 0x and 40 hex digits, not " + hex);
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
      throw new RefusedException("L1 has no contract at " + contract + ". Check --l1");
    }
  }

  private <R extends Response<?>> R ask(Function<Web3j, Request<?, R>> method) {
    try {
      return JsonRpcClient.of(url).call(method);
    } catch (JsonRpcException e) {
      throw new RefusedException("L1 refuses: " + e.nodeMessage());
    } catch (UncheckedIOException | MalformedResponseException e) {
      throw new UnreachableException("L1 does not answer (" + e.getMessage() + "). Check --l1");
    }
  }
}
