package network.superblock.cli;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.MalformedAbiException;
import network.superblock.contracts.SettlementContract;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.exceptions.ClientConnectionException;
import org.web3j.protocol.exceptions.TransactionException;
import org.web3j.protocol.http.HttpService;
import org.web3j.tx.response.PollingTransactionReceiptProcessor;
import org.web3j.utils.Numeric;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Calls the settlement contract as its authority. With --settlement it needs only L1. */
@Command(
    name = "rollback",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Voids the superblocks on L1 after the last valid one.")
final class RollbackCommand extends Shown implements Callable<Integer> {
  @Option(
      names = "--last-valid",
      required = true,
      paramLabel = "<n>",
      description = "the superblock that stays")
  private long lastValid;

  @Option(names = "--dry-run", description = "show what would happen, and send nothing")
  private boolean dryRun;

  @Option(
      names = "--key-file",
      paramLabel = "<file>",
      description = "the settlement authority's key")
  private @Nullable Path keyFile;

  @Option(names = "--settlement", description = "the contract's address (asked from the network)")
  private @Nullable String settlement;

  @Option(
      names = "--l1",
      paramLabel = "<url>",
      defaultValue = "${env:SUPERBLOCK_L1:-http://127.0.0.1:18545}",
      description = "L1's JSON-RPC (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  @Override
  public Integer call() throws IOException {
    var contract =
        settlement != null
            ? settlement
            : services().superblock().get("/api/v1/settlement").path("contract").asString("");
    var l1 = Web3j.build(new HttpService(url.toString()));
    try {
      rollBack(l1, RotateCommand.address(contract).toString());
      return Exit.OK;
    } catch (MalformedAbiException _) {
      throw new RefusedException("L1 has no contract at " + contract + ". Check --l1");
    } finally {
      l1.shutdown();
    }
  }

  private void rollBack(Web3j l1, String contract) throws IOException {
    var head = read(l1, contract, SettlementContract.head()).number().value();
    if (lastValid < 0 || lastValid >= head)
      throw new RefusedException("the last superblock on L1 is " + head + ". Name an earlier one");
    var authority = read(l1, contract, SettlementContract.settlementAuthority()).toString();
    var key = keyFile == null ? null : Credentials.create(RotateCommand.read(keyFile).exportHex());
    if (key == null ? !dryRun : !key.getAddress().equals(authority))
      throw new RefusedException("--key-file must hold the key of the authority " + authority);

    var data = SettlementContract.rollBack(new SuperblockNumber(lastValid)).toString();
    var call = Transaction.createEthCallTransaction(authority, contract, data);
    var gas = ask(l1.ethEstimateGas(call)).getAmountUsed();
    var facts = JsonMapper.shared().createObjectNode().put("dryRun", dryRun);
    facts.put("firstVoid", lastValid + 1).put("lastVoid", head);
    facts.put("from", authority).put("to", contract).put("data", data).put("gas", gas);
    if (key != null && !dryRun) facts.put("transaction", send(l1, call, gas, key));
    answer().print(facts);
  }

  /** Offers twice the gas and the price that L1 asks now, and waits five minutes for a block. */
  private static String send(Web3j l1, Transaction call, BigInteger gas, Credentials key) {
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
      if (receipts.waitForTransactionReceipt(hash).isStatusOK()) return hash;
      throw new RefusedException("L1 reverted the transaction " + hash);
    } catch (IOException | TransactionException | ClientConnectionException _) {
      throw new UnreachableException("sent " + hash + ", but saw no receipt. Look it up on L1");
    }
  }

  private static <R> R read(Web3j l1, String contract, ContractCall<R> function) {
    var call = Transaction.createEthCallTransaction(null, contract, function.input().toString());
    return function.read(Bytes.fromHex(ask(l1.ethCall(call, LATEST)).getValue()));
  }

  private static <R extends Response<?>> R ask(Request<?, R> request) {
    try {
      var answer = request.send();
      if (!answer.hasError()) return answer;
      throw new RefusedException("L1 refuses: " + answer.getError().getMessage());
    } catch (IOException | ClientConnectionException | JacksonException _) {
      throw new UnreachableException("L1 does not answer " + request.getMethod() + ". Check --l1");
    }
  }
}
