package network.superblock.relayer.jsonrpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.jsonrpc.RollupNodes.quantity;
import static network.superblock.relayer.jsonrpc.TransactionJson.hex;

import java.math.BigInteger;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.RefundCost;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Reads from the rollups what the relayer needs to find, quote and refund orders. A call blocks,
 * and fails with a {@link JsonRpcException}. Thread-safe.
 */
@Component
public final class OrderReads {

  /** The OP Stack's {@code GasPriceOracle}. Other rollups have no code there. */
  private static final String L1_FEE_ORACLE = "0x420000000000000000000000000000000000000f";

  /** The oracle's call for the size of an unsigned refund. */
  private static final Bytes L1_FEE_OF_REFUND =
      Keccak256.hash(Bytes.of("getL1FeeUpperBound(uint256)".getBytes(US_ASCII)))
          .bytes()
          .slice(0, 4)
          .concat(AbiWord.of(128).bytes());

  /** Bounds the gas of a token's transfer and two reads of a balance. */
  private static final long TRANSFER_GAS = 2_000_000;

  /** Holds a copy of Multicall3's code during one call. */
  private static final Address BATCH_CODE = Address.fromHex("ba7c".repeat(10));

  /**
   * Makes an account run a batch. The code accepts any call of another account, as a wallet accepts
   * ether. It passes the account's own call to {@link #BATCH_CODE} with DELEGATECALL, and returns
   * whether that has succeeded.
   */
  private static final String BATCH_RUNNER =
      "0x333214600757005b365f5f375f5f365f73%s5af45f5260205ff3"
          .formatted(BATCH_CODE.bytes().toHex());

  /** The parts of a block's header that the relayer uses. */
  public record Header(BlockRef block, Hash32 parent, Instant time, Wei baseFee) {
    public long height() {
      return block.number().value();
    }
  }

  /** An event of {@code Orders}, with the transaction and the number of the block that hold it. */
  public record OrderLog(ContractLog log, Hash32 transaction, long height) {}

  private static final List<String> TOPICS =
      Stream.of(
              OrdersContract.Open.TOPIC,
              OrdersContract.Refunded.TOPIC,
              OrdersContract.EXECUTED_TOPIC)
          .map(Hash32::toString)
          .toList();

  private final List<String> contracts;
  private final RollupNodes nodes;

  public OrderReads(RelayerProperties settings, RollupNodes nodes) {
    this.contracts =
        AppContracts.all(settings.mailbox()).stream().map(it -> it.orders().toString()).toList();
    this.nodes = nodes;
  }

  public Header head(ChainId chain) {
    return header(chain, "latest").orElseThrow(() -> JsonRpcException.internal("no latest block"));
  }

  /** Reads the block at a height. Fails if a reorg or pruning has removed it. */
  public Header headerAt(ChainId chain, long height) {
    return header(chain, hex(height))
        .orElseThrow(() -> JsonRpcException.refused("no block " + height));
  }

  private Optional<Header> header(ChainId chain, String block) {
    return Optional.of(nodes.call(chain, "eth_getBlockByNumber", block, false))
        .filter(it -> !it.isNull())
        .map(it ->
            new Header(
                new BlockRef(new BlockNumber(number(it.path("number"))), hash(it.path("hash"))),
                hash(it.path("parentHash")),
                Instant.ofEpochSecond(number(it.path("timestamp"))),
                new Wei(quantity(it.path("baseFeePerGas")))));
  }

  /**
   * Lists the events of orders in one block. Fails if the node that searches logs lacks the block.
   */
  public List<OrderLog> logsIn(ChainId chain, BlockRef block) {
    return logs(chain, Map.of("blockHash", block.hash().toString()));
  }

  /** Lists the events of orders in a range of blocks, including both ends. */
  public List<OrderLog> logsIn(ChainId chain, long first, long last) {
    return logs(chain, Map.of("fromBlock", hex(first), "toBlock", hex(last)));
  }

  private List<OrderLog> logs(ChainId chain, Map<String, Object> blocks) {
    var filter = new HashMap<>(blocks);
    filter.put("address", contracts);
    filter.put("topics", List.of(TOPICS));
    var logs = nodes.call(chain, "eth_getLogs", filter);
    if (!logs.isArray()) {
      throw JsonRpcException.internal("the rollup's response is not a list of logs");
    }
    return logs.valueStream()
        .map(it ->
            new OrderLog(
                new ContractLog(
                    new Address(bytes(it.path("address"))),
                    it.path("topics").valueStream().map(OrderReads::hash).toList(),
                    bytes(it.path("data"))),
                hash(it.path("transactionHash")),
                number(it.path("blockNumber"))))
        .toList();
  }

  /** Returns whether the node still has a block and its logs. */
  public boolean hasLogsOf(ChainId chain, long height) {
    return unlessRefused(() -> logsIn(chain, headerAt(chain, height).height(), height)).isPresent();
  }

  public boolean hasCode(ChainId chain, Address account) {
    return !bytes(nodes.call(chain, "eth_getCode", account.toString(), "latest")).isEmpty();
  }

  /** Returns an order's status in its contract at the latest block. */
  public Escrow escrowOf(ChainId chain, Address contract, Hash32 order) {
    var query = OrdersContract.escrow(order);
    var result = read(chain, contract.toString(), query.input());
    // A reorg may have removed the contract itself.
    return result.isEmpty() ? Escrow.NONE : Escrow.valueOf(query.read(result).status().name());
  }

  /** Returns the current prices on top of a block. */
  public RefundCost pricesAfter(ChainId chain, Header head) {
    var suggested = new Wei(quantity(nodes.call(chain, "eth_maxPriorityFeePerGas")));
    var tip =
        suggested.compareTo(head.baseFee()) > 0 && isAnvil(chain) ? head.baseFee() : suggested;
    var l1Fee =
        unlessRefused(() -> read(chain, L1_FEE_ORACLE, L1_FEE_OF_REFUND)).orElse(Bytes.EMPTY);
    return new RefundCost(head.baseFee(), tip, new Wei(new BigInteger(1, l1Fee.toArray())));
  }

  /** Anvil mines any tip, but suggests at least 1 gwei however low its base fee has fallen. */
  private boolean isAnvil(ChainId chain) {
    return unlessRefused(() -> nodes.call(chain, "web3_clientVersion").asString(""))
        .filter(name -> name.startsWith("anvil"))
        .isPresent();
  }

  /** Estimates a call's gas. Returns empty if the call fails, or needs more than {@code limit}. */
  public Optional<Long> estimate(ChainId chain, Address from, Address to, Bytes data, long limit) {
    var call =
        Map.of(
            "from",
            from.toString(),
            "to",
            to.toString(),
            "data",
            data.toString(),
            "gas",
            hex(limit));
    // Some clients default to the pending block, in which a refund would fail to replace itself.
    return unlessRefused(() -> number(nodes.call(chain, "eth_estimateGas", call, "latest")))
        .filter(gas -> gas <= limit);
  }

  /** Returns an account's next nonce at the latest block. */
  public long minedNonce(ChainId chain, Address account) {
    return number(nodes.call(chain, "eth_getTransactionCount", account.toString(), "latest"));
  }

  /** Returns an account's next nonce, counting the transactions that are not in a block yet. */
  public long pendingNonce(ChainId chain, Address account) {
    return number(nodes.call(chain, "eth_getTransactionCount", account.toString(), "pending"));
  }

  /**
   * Returns how much of a transfer would reach its receiver, or empty if the transfer would fail.
   * For that, one call runs with Multicall3's code at the sender's address.
   */
  public Optional<BigInteger> arrivalOf(
      ChainId chain, Address token, Address from, Address to, BigInteger amount) {
    var balance = TokenContract.balanceOf(to);
    var calls =
        List.of(
            new Multicall3.Call(token, true, balance.input()),
            new Multicall3.Call(token, true, TokenContract.transfer(to, amount)),
            new Multicall3.Call(token, true, balance.input()));
    var call =
        Map.of(
            "to", from.toString(),
            "data", Multicall3.aggregate3(calls).toString(),
            "gas", hex(TRANSFER_GAS));
    var overrides = Map.of(from.toString(), Map.of("code", Multicall3.code().toString()));
    return unlessRefused(() -> bytes(nodes.call(chain, "eth_call", call, "latest", overrides)))
        .filter(output -> !output.isEmpty())
        .map(Multicall3::resultsIn)
        .filter(it -> it.stream().allMatch(Multicall3.Result::succeeded))
        .map(it -> List.of(it.getFirst().data(), it.getLast().data()))
        .filter(it -> it.stream().allMatch(word -> word.size() >= AbiWord.SIZE))
        .map(it -> balance.read(it.getLast()).subtract(balance.read(it.getFirst())));
  }

  /**
   * Returns whether the last of these calls succeeds outside an xT, if one account sends them all.
   * The earlier ones may fail.
   */
  public boolean lastSucceeds(ChainId chain, Address from, List<UnsignedCall> calls) {
    var batch =
        IntStream.range(0, calls.size())
            .mapToObj(i ->
                new Multicall3.ValueCall(
                    requireNonNull(calls.get(i).to()),
                    i < calls.size() - 1,
                    calls.get(i).wei().amount(),
                    calls.get(i).input()))
            .toList();
    var value =
        batch.stream().map(Multicall3.ValueCall::wei).reduce(BigInteger.ZERO, BigInteger::add);
    var call =
        Map.of(
            "from", from.toString(),
            "to", from.toString(),
            "value", "0x" + value.toString(16),
            "data", Multicall3.aggregate3Value(batch).toString(),
            "gas", hex(2 * LegBudget.GAS_LIMITS));
    var overrides =
        Map.of(
            from.toString(), Map.of("code", BATCH_RUNNER),
            BATCH_CODE.toString(), Map.of("code", Multicall3.code().toString()));
    return bytes(nodes.call(chain, "eth_call", call, "latest", overrides))
        .equals(AbiWord.of(1).bytes());
  }

  /** Runs a call, and returns empty if the node responds with an error that is not temporary. */
  private static <T> Optional<T> unlessRefused(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (JsonRpcException e) {
      if (e.isTemporary()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private Bytes read(ChainId chain, String contract, Bytes data) {
    var call = Map.of("to", contract, "data", data.toString());
    return bytes(nodes.call(chain, "eth_call", call, "latest"));
  }

  private static long number(JsonNode hex) {
    return quantity(hex).longValueExact();
  }

  private static Hash32 hash(JsonNode hex) {
    return new Hash32(bytes(hex));
  }

  private static Bytes bytes(JsonNode hex) {
    if (!hex.isString()) {
      throw JsonRpcException.internal("the rollup's response has no bytes");
    }
    return Bytes.fromHex(hex.stringValue());
  }
}
