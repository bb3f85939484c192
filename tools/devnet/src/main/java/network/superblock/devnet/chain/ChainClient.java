package network.superblock.devnet.chain;

import static org.web3j.protocol.core.methods.request.Transaction.createEthCallTransaction;

import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.Revert;
import network.superblock.embedded.Polling;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.response.TransactionReceipt;
import tools.jackson.databind.JsonNode;

/** Deploys contracts and sends transactions through a node's JSON-RPC. Its calls block. */
public final class ChainClient {

  private static final Duration INCLUSION = Duration.ofSeconds(30);
  // Even a plain payment then covers what the coordinator spends on a leg, at a base fee of 1 gwei.
  private static final Wei TIP = Wei.of(3_000_000_000L);
  private static final Wei MAX_FEE = Wei.of(20_000_000_000L);

  private final JsonRpcClient rpc;
  private final long chainId;

  public ChainClient(URI url, long chainId) {
    this.rpc = JsonRpcClient.of(url);
    this.chainId = chainId;
  }

  public long chainId() {
    return chainId;
  }

  public BigInteger blockNumber() {
    return ask(Web3j::ethBlockNumber).getBlockNumber();
  }

  /** When the block of this number was due. */
  public Instant timestampOf(BigInteger number) {
    var block = ask(web3 -> web3.ethGetBlockByNumber(DefaultBlockParameter.valueOf(number), false));
    return Instant.ofEpochSecond(block.getBlock().getTimestamp().longValueExact());
  }

  public BlockRef genesis() {
    return blockAt(BigInteger.ZERO);
  }

  /** The block of this number, which must be there. */
  public BlockRef blockAt(BigInteger number) {
    var block = ask(web3 -> web3.ethGetBlockByNumber(DefaultBlockParameter.valueOf(number), false));
    var hash = Hash32.fromHex(block.getBlock().getHash());
    return new BlockRef(new BlockNumber(number.longValueExact()), hash);
  }

  public Bytes codeAt(Address address) {
    var code = ask(web3 -> web3.ethGetCode(address.toString(), DefaultBlockParameterName.LATEST));
    return Bytes.fromHex(code.getCode());
  }

  public BigInteger nonceOf(Address address) {
    var count =
        ask(web3 ->
            web3.ethGetTransactionCount(address.toString(), DefaultBlockParameterName.PENDING));
    return count.getTransactionCount();
  }

  /**
   * Calls a contract without a transaction.
   *
   * @throws IllegalStateException if it reverts, with the reason
   */
  public <R> R call(Address contract, ContractCall<R> call) {
    var transaction = createEthCallTransaction(null, contract.toString(), call.input().toString());
    var answer = ask(web3 -> web3.ethCall(transaction, DefaultBlockParameterName.LATEST));
    return call.read(Bytes.fromHex(answer.getValue()));
  }

  /** A signed EIP-1559 transaction, not sent. */
  public Bytes sign(DevKey from, BigInteger nonce, Optional<Address> to, Bytes data, long gas) {
    var body = unsigned(nonce, to, data, gas);
    return SignedTransaction.sign(body, from.signingKey(), new ChainId(chainId)).raw();
  }

  /** Returns an EIP-1559 transaction with the devnet's usual fees. */
  public static Transaction unsigned(BigInteger nonce, Optional<Address> to, Bytes data, long gas) {
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE,
        nonce.longValueExact(),
        gas,
        MAX_FEE,
        TIP,
        to,
        Wei.ZERO,
        data,
        List.of());
  }

  /** Hands a signed transaction to the node; its hash. */
  public Hash32 send(Bytes signed) {
    return Hash32.fromHex(
        ask(web3 -> web3.ethSendRawTransaction(signed.toString())).getTransactionHash());
  }

  /**
   * Waits until a transaction is in a block.
   *
   * @throws IllegalStateException if it takes longer than 30 s, or failed
   */
  public TransactionReceipt receipt(Hash32 transaction) {
    if (!Polling.until(INCLUSION, () -> find(transaction).isPresent())) {
      throw new IllegalStateException("not in a block after " + INCLUSION + ": " + transaction);
    }
    var receipt = find(transaction).orElseThrow();
    if (!receipt.isStatusOK()) {
      throw new IllegalStateException("failed: " + transaction);
    }
    return receipt;
  }

  /** The number of the block that holds a transaction; empty while none does. */
  public Optional<BigInteger> blockOf(Hash32 transaction) {
    return find(transaction).map(TransactionReceipt::getBlockNumber);
  }

  /** Sends a transaction and waits for it, on a chain that makes blocks by itself. */
  public TransactionReceipt transact(DevKey from, Optional<Address> to, Bytes data, long gas) {
    return receipt(send(sign(from, nonceOf(from.address()), to, data, gas)));
  }

  /** Calls a method that web3j does not know, such as the dev node's own. */
  public JsonNode control(String method, Object... parameters) {
    return rpc.call(method, parameters);
  }

  private Optional<TransactionReceipt> find(Hash32 transaction) {
    try {
      return ask(web3 -> web3.ethGetTransactionReceipt(transaction.toString()))
          .getTransactionReceipt();
    } catch (IllegalStateException e) {
      // A new geth answers so for an unknown transaction until it has indexed its first block.
      if (String.valueOf(e.getMessage()).contains("transaction indexing is in progress")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private <R extends Response<?>> R ask(Function<Web3j, Request<?, R>> method) {
    try {
      return rpc.call(method);
    } catch (JsonRpcException e) {
      throw new IllegalStateException("refused: " + inWords(e), e);
    }
  }

  private static String inWords(JsonRpcException error) {
    var data = error.data();
    return data == null || !data.startsWith("0x")
        ? String.valueOf(error.getMessage())
        : Revert.of(Bytes.fromHex(data)).text();
  }
}
