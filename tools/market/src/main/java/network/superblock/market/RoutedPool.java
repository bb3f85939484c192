package network.superblock.market;

import static network.superblock.market.Exchange.CALL_GAS;
import static network.superblock.market.Exchange.LIQUIDITY;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.Wei;

/**
 * A Uniswap pool on rollup B that trades only B's native assets: a test token and ether. Two
 * reserve contracts exchange these for tokens bridged from rollup A, so that A's users can trade.
 */
final class RoutedPool {

  /** Each token conversion contract's initial balance, enough for a million swaps. */
  static final BigInteger STOCK = BigInteger.TEN.pow(18);

  private static final Address ETHER = Address.ZERO;
  private static final long FEE_IN_MILLIONTHS = 500;

  private final Exchange exchange;
  private final Address gold;
  private final Address weth;
  private final Address etherOfA;
  private final Address swapRouter;
  private final Address goldReserve;
  private final Address etherReserve;
  private final BigInteger unbackedAtOpening;

  /** The account on rollup B that holds a swap's tokens in transit, by the swap's receiver. */
  private final Map<Address, Address> receivers = new ConcurrentHashMap<>();

  /**
   * Adds transactions to the batch that deploy a Uniswap pool and two token conversion contracts on
   * rollup B. The funding account must have bridged {@link #STOCK} wei to that rollup.
   */
  RoutedPool(Exchange exchange, Address funder, LocalBatch onB) {
    this.exchange = exchange;
    this.etherOfA =
        onB.rollup()
            .best()
            .read(exchange.bridge(), BridgeContract.wrapperOf(exchange.a().chain(), ETHER));
    this.unbackedAtOpening = unbacked(exchange, etherOfA);
    this.gold = onB.create(MarketCode.token(LIQUIDITY.add(STOCK), "GOLD"));
    this.weth = onB.create(MarketCode.own("Weth"));
    var factory = onB.create(MarketCode.uniswap("v3-core", "UniswapV3Factory"));
    this.swapRouter = onB.create(MarketCode.uniswap("v3-periphery", "SwapRouter", factory, weth));
    var opener = onB.create(MarketCode.own("PoolOpener", factory, gold, weth));
    onB.call(weth, new Wei(LIQUIDITY), Words.call("deposit()"), CALL_GAS);
    onB.call(weth, TokenContract.transfer(opener, LIQUIDITY), CALL_GAS);
    onB.call(gold, TokenContract.transfer(opener, LIQUIDITY), CALL_GAS);
    onB.call(opener, Words.call("fillPool()"), 4 * CALL_GAS);

    this.goldReserve =
        onB.create(
            MarketCode.reserve(
                exchange.contracts(), exchange.b().wrapper(), gold, FEE_IN_MILLIONTHS, funder));
    this.etherReserve =
        onB.create(
            MarketCode.reserve(exchange.contracts(), etherOfA, ETHER, FEE_IN_MILLIONTHS, funder));
    onB.call(gold, TokenContract.transfer(goldReserve, STOCK), CALL_GAS);
    onB.call(etherOfA, TokenContract.transfer(etherReserve, STOCK), CALL_GAS);
  }

  /** Returns the amount minus the fee for converting between a bridged and a native token. */
  static long lessFee(long amount) {
    return amount - Math.ceilDiv(amount * FEE_IN_MILLIONTHS, 1_000_000);
  }

  /**
   * Returns a cross-rollup swap for ether, and includes its addresses in the books.
   *
   * @param account the sender's account on rollup B
   * @param receiver must have no other income or expense, because its balance counts as proceeds
   */
  Intent swap(long amount, long minimum, Address account, Address receiver) {
    receivers.put(receiver, account);
    var sale =
        Words.multicall(
            Exchange.sale(gold, weth, lessFee(amount), swapRouter),
            Words.call("unwrapWETH9(uint256,address)", 0L, account));
    var input =
        BridgeContract.sendAndCall(
            new BridgeContract.Request(
                exchange.b().chain(),
                exchange.a().own(),
                BigInteger.valueOf(amount),
                List.of(
                    ReserveContract.exchangeAll(goldReserve, exchange.b().wrapper(), account),
                    BridgeContract.Call.withAll(swapRouter, gold, sale),
                    ReserveContract.exchangeAll(etherReserve, ETHER, account)),
                exchange.a().chain(),
                ETHER,
                BigInteger.valueOf(minimum),
                receiver));
    return new Intent(input, receiver, exchange.a().chain(), ETHER, minimum);
  }

  ReserveBooks books(TokenHistory historyOfB) {
    var onA = exchange.a().nodes().best();
    var onB = exchange.b().nodes().best();
    var head = onB.height();
    var ofGold = onB.read(goldReserve, ReserveContract.stock(), NodeClient.at(head));
    var ofEther = onB.read(etherReserve, ReserveContract.stock(), NodeClient.at(head));
    var onTheWay = Stream.concat(receivers.keySet().stream(), receivers.values().stream());
    return new ReserveBooks(
        new ReserveBooks.Ledger(
            historyOfB.exchanges(onB, head, goldReserve),
            ofGold.wrapper(),
            STOCK.subtract(ofGold.local())),
        new ReserveBooks.Ledger(
            historyOfB.exchanges(onB, head, etherReserve),
            ofEther.local(),
            STOCK.subtract(ofEther.wrapper())),
        receivers.keySet().stream()
            .map(it -> onA.balance(it).amount())
            .reduce(BigInteger.ZERO, BigInteger::add),
        unbacked(exchange, etherOfA).subtract(unbackedAtOpening),
        onTheWay.map(it -> heldBy(onB, it)).reduce(BigInteger.ZERO, BigInteger::add));
  }

  private BigInteger heldBy(NodeClient onB, Address account) {
    return Stream.of(exchange.b().wrapper(), gold, etherOfA)
        .map(token -> onB.read(token, TokenContract.balanceOf(account)))
        .reduce(onB.balance(account).amount(), BigInteger::add);
  }

  private static BigInteger unbacked(Exchange exchange, Address etherOfA) {
    var locked =
        exchange
            .a()
            .nodes()
            .best()
            .read(exchange.bridge(), BridgeContract.locked(exchange.b().chain(), ETHER));
    return exchange.b().nodes().best().read(etherOfA, TokenContract.totalSupply()).subtract(locked);
  }
}
