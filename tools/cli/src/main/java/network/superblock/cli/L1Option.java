package network.superblock.cli;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import network.superblock.contracts.AbiMismatchException;
import network.superblock.contracts.ContractCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.exceptions.ClientConnectionException;
import org.web3j.protocol.exceptions.TransactionException;
import org.web3j.protocol.http.HttpService;
import org.web3j.tx.response.PollingTransactionReceiptProcessor;
import org.web3j.utils.Numeric;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;

/** Reads and calls contracts at the L1 node that {@code --l1} names. */
final class L1Option implements AutoCloseable {

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_L1:-http://127.0.0.1:18545}",
      description = "L1's JSON-RPC (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  private @Nullable Web3j connection;

  URI url() {
    return url;
  }

  BigInteger estimate(Transaction call) {
    return ask(connection().ethEstimateGas(call)).getAmountUsed();
  }

  /** Offers twice the gas and the price that L1 asks now, and waits five minutes for a block. */
  String send(Transaction call, Credentials key) {
    var l1 = connection();
    var gas = estimate(call);
    // The pending nonce would let a second run queue a second rollback behind the first.
    var nonce = ask(l1.ethGetTransactionCount(key.getAddress(), LATEST)).getTransactionCount();
    var price = ask(l1.ethGasPrice()).getGasPrice().shiftLeft(1);
    var chain = ask(l1.ethChainId()).getChainId().longValueExact();
    var raw =
        RawTransaction.createTransaction(
            nonce, price, gas.shiftLeft(1), call.getTo(), call.getData());
    var signed = Numeric.toHexString(TransactionEncoder.signMessage(raw, chain, key));
    var hash = ask(l1.ethSendRawTransaction(signed)).getTransactionHash();
    try {
      var receipts = new PollingTransactionReceiptProcessor(l1, 1000, 300);
      if (receipts.waitForTransactionReceipt(hash).isStatusOK()) {
        return hash;
      }
      throw new RefusedException("L1 reverted the transaction " + hash);
    } catch (IOException | TransactionException | ClientConnectionException _) {
      throw new UnreachableException("sent " + hash + ", but saw no receipt. Look it up on L1");
    }
  }

  static String address(String hex) {
    try {
      return Address.fromHex(hex).toString();
    } catch (IllegalArgumentException _) {
      throw new RefusedException("a contract's address is 0x and 40 hex digits, not " + hex);
    }
  }

  <R> R read(String contract, ContractCall<R> function) {
    return read(contract, function, LATEST);
  }

  <R> R read(String contract, ContractCall<R> function, DefaultBlockParameterName block) {
    var call = Transaction.createEthCallTransaction(null, contract, function.input().toString());
    try {
      return function.read(Bytes.fromHex(ask(connection().ethCall(call, block)).getValue()));
    } catch (AbiMismatchException _) {
      throw new RefusedException("L1 has no contract at " + contract + ". Check --l1");
    }
  }

  private static <R extends Response<?>> R ask(Request<?, R> request) {
    try {
      var answer = request.send();
      if (!answer.hasError()) {
        return answer;
      }
      throw new RefusedException("L1 refuses: " + answer.getError().getMessage());
    } catch (IOException | ClientConnectionException | JacksonException _) {
      throw new UnreachableException("L1 does not answer " + request.getMethod() + ". Check --l1");
    }
  }

  private Web3j connection() {
    if (connection == null) {
      connection = Web3j.build(new HttpService(url.toString()));
    }
    return connection;
  }

  @Override
  public void close() {
    if (connection != null) {
      connection.shutdown();
    }
  }
}
