package network.superblock.market;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;

/**
 * The simulated market's contracts. The test token gold is native to rollup A and silver to B,
 * where a Uniswap pool trades silver against wrapped gold.
 *
 * @param rollups all rollups of the network, starting with A and B
 * @param contracts the version of {@code Orders} and the bridge on which the users trade
 * @param router the network's call router
 * @param swapRouter Uniswap's router on B
 */
record Exchange(
    List<RollupNodes> rollups,
    Side a,
    Side b,
    AppContracts contracts,
    Address router,
    Address swapRouter,
    Address poolOpener) {

  /** The supply of each test token. */
  static final BigInteger ISSUE = BigInteger.TEN.pow(24);

  /**
   * The amount of each test token bridged during setup. Most is never traded, so the bridge's
   * balances never reach zero and no trade pays the extra gas for writing to an empty storage slot.
   */
  static final BigInteger STOCK = BigInteger.TEN.pow(23);

  /** The maximum size of a trade, in a token's smallest unit. */
  static final long LARGEST_TRADE = 1_000_000_000_000L;

  /** The Uniswap pool's liquidity, so deep that 100,000 trades move the price by only 0.2 %. */
  static final BigInteger LIQUIDITY = BigInteger.TEN.pow(20);

  /** The amount of each token that a user starts with. */
  static final long FUNDS = 1_000_000 * LARGEST_TRADE;

  private static final Wei CENTIETHER = Wei.of(10_000_000_000_000_000L);

  /** The ether of an arriving user. It is little, because an overload needs thousands of them. */
  static final Wei VISITORS_ETHER = CENTIETHER.times(100);

  private static final long POOL_FEE = 3_000;
  static final long CALL_GAS = 250_000;
  private static final String GOLD = "GOLD";
  private static final String SILVER = "SILVER";
  private static final String WRAPPERS_DOMAIN = "Superblock wrapper";

  /**
   * The market's contracts on one rollup.
   *
   * @param own the token that is native to this rollup
   * @param wrapper the wrapped version of the other rollup's token
   */
  record Side(RollupNodes nodes, Address own, Address wrapper, Address oneBlockTransfer) {

    ChainId chain() {
      return nodes.chain();
    }
  }

  /**
   * Adds the simulated market's contract deployments to each rollup's transaction batch. The
   * wrapped tokens are created later, by the first bridge transfers.
   */
  static Exchange deploy(Address mailbox, AppContracts contracts, List<LocalBatch> batches) {
    var onA = batches.get(0);
    var onB = batches.get(1);
    var bridge = contracts.bridge();
    var gold = onA.create(MarketCode.token(ISSUE, GOLD));
    var silver = onB.create(MarketCode.token(ISSUE, SILVER));
    var approval = Words.call("approve(address,uint256)", bridge, ISSUE);
    onA.call(gold, approval, CALL_GAS);
    onB.call(silver, approval, CALL_GAS);
    var goldOnB = wrapperOf(bridge, onA.rollup(), gold);
    var silverOnA = wrapperOf(bridge, onB.rollup(), silver);

    var a = new Side(onA.rollup(), gold, silverOnA, onA.nextContract());
    var b = new Side(onB.rollup(), silver, goldOnB, onB.nextContract());
    var router = CallRouterContract.address(mailbox);
    onA.create(
        MarketCode.own("OneBlockTransfer", router, bridge, gold, b.chain(), b.oneBlockTransfer()));
    onB.create(
        MarketCode.own(
            "OneBlockTransfer", router, bridge, goldOnB, a.chain(), a.oneBlockTransfer()));

    var factory = onB.create(MarketCode.uniswap("v3-core", "UniswapV3Factory"));
    var swapRouter =
        onB.create(MarketCode.uniswap("v3-periphery", "SwapRouter", factory, Address.ZERO));
    var poolOpener = onB.create(MarketCode.own("PoolOpener", factory, goldOnB, silver));
    var rollups = batches.stream().map(LocalBatch::rollup).toList();
    return new Exchange(rollups, a, b, contracts, router, swapRouter, poolOpener);
  }

  private static Address wrapperOf(Address bridge, RollupNodes home, Address token) {
    return home.best().read(bridge, BridgeContract.wrapperOf(home.chain(), token));
  }

  Address bridge() {
    return contracts.bridge();
  }

  Address goldOn(Side side) {
    return side.equals(a) ? a.own() : b.wrapper();
  }

  Address silverOn(Side side) {
    return side.equals(b) ? b.own() : a.wrapper();
  }

  Side peerOf(Side side) {
    return side.equals(a) ? b : a;
  }

  /**
   * Adds transactions to the batch that provide the Uniswap pool's liquidity on rollup B. Their
   * sender must hold {@link #STOCK} of rollup A's wrapped test token.
   */
  void fillPool(LocalBatch onB) {
    onB.call(goldOn(b), TokenContract.transfer(poolOpener, LIQUIDITY), CALL_GAS);
    onB.call(silverOn(b), TokenContract.transfer(poolOpener, LIQUIDITY), CALL_GAS);
    onB.call(poolOpener, Words.call("fillPool()"), 4 * CALL_GAS);
  }

  /** Returns the ether that a user of a {@link Crowd} needs on a rollup for hours of trading. */
  static Wei etherFor(TraderRole role) {
    return CENTIETHER.times(role == TraderRole.NEWCOMER ? 20_000 : 1_000);
  }

  /**
   * Adds transactions that give a user tokens and allowances, and ether where it pays for gas.
   *
   * @param batches one for each rollup, starting with A and B
   */
  void fund(TraderRole role, SigningKey user, Wei ether, List<LocalBatch> batches) {
    var paysOn =
        switch (role.signing()) {
          case ORDER -> 0;
          case WALLET, ONCHAIN_ORDER -> 1;
          case KEY -> role.action() == TraderRole.Action.SWAP_AND_CALL ? 3 : 2;
        };
    batches.subList(0, paysOn).forEach(batch -> batch.pay(user.address(), ether));
    var onA = batches.get(0);
    var onB = batches.get(1);
    give(onA, goldOn(a), user, FUNDS);
    if (!role.swaps()) {
      give(onB, goldOn(b), user, FUNDS);
    }
    if (role == TraderRole.ONE_BLOCK) {
      allow(onA, a, goldOn(a), user, a.oneBlockTransfer());
      allow(onB, b, goldOn(b), user, b.oneBlockTransfer());
    } else if (role == TraderRole.LOCAL_TRADER) {
      give(onB, silverOn(b), user, FUNDS);
      allow(onB, b, goldOn(b), user, swapRouter);
      allow(onB, b, silverOn(b), user, swapRouter);
    } else if (role.opensOrders()) {
      allow(onA, a, goldOn(a), user, contracts.orders());
    } else if (role != TraderRole.NEWCOMER) {
      allow(onA, a, goldOn(a), user, role.orders() ? Permit2.ADDRESS : bridge());
    }
  }

  /** Adds transactions that fund a new wallet for one swap. */
  void fundOneSwap(SigningKey wallet, LocalBatch onA, LocalBatch onB) {
    onA.pay(wallet.address(), CENTIETHER.times(5));
    onB.pay(wallet.address(), CENTIETHER.times(5));
    give(onA, goldOn(a), wallet, LARGEST_TRADE);
    allow(onA, a, goldOn(a), wallet, bridge());
  }

  /** Adds an ordinary swap on rollup B to the batch, without a slippage limit. */
  void swapLocally(LocalBatch onB, Address trader, boolean sellsGold, long amount) {
    onB.call(swapRouter, sale(sellsGold, amount, trader), CALL_GAS);
  }

  /**
   * Adds a transaction to the batch that gives a seller test tokens on rollup B. Returns a call
   * with which the seller can sell some of them to the Uniswap pool.
   */
  Market.LocalSale fundLocalSales(LocalBatch onB, Address seller) {
    onB.call(silverOn(b), TokenContract.transfer(seller, BigInteger.valueOf(FUNDS)), CALL_GAS);
    return new Market.LocalSale(silverOn(b), swapRouter, sale(false, 100 * LARGEST_TRADE, seller));
  }

  /** Returns the account on rollup B through which the bridge makes this sender's calls. */
  Address accountOf(Address sender) {
    return a.nodes().best().read(bridge(), BridgeContract.accountOf(a.chain(), sender));
  }

  /** Returns a transfer of gold from rollup A to the user's own address on B. */
  Intent move(long amount, Address user) {
    var input = BridgeContract.send(b.chain(), goldOn(a), BigInteger.valueOf(amount), user);
    return new Intent(input, user, b.chain(), goldOn(b), amount);
  }

  /**
   * Returns a swap from rollup A on rollup B's pool.
   *
   * @param further the calls that the user's account on B makes after the swap
   */
  Intent swap(
      long amount,
      long minimum,
      Address account,
      Address receiver,
      List<BridgeContract.Call> further) {
    var sale = BridgeContract.Call.withAll(swapRouter, goldOn(b), sale(true, amount, account));
    var calls = Stream.concat(Stream.of(sale), further.stream()).toList();
    return forSilver(goldOn(a), amount, calls, minimum, receiver);
  }

  /** Returns a purchase on rollup B with a token of A, whose silver comes back to A. */
  Intent forSilver(
      Address token, long amount, List<BridgeContract.Call> calls, long minimum, Address receiver) {
    var input =
        BridgeContract.sendAndCall(
            new BridgeContract.Request(
                b.chain(),
                token,
                BigInteger.valueOf(amount),
                calls,
                b.chain(),
                silverOn(b),
                BigInteger.valueOf(minimum),
                receiver));
    return new Intent(input, receiver, a.chain(), silverOn(a), minimum);
  }

  /** Returns a call with which a user's account on B asks the third rollup for its chain ID. */
  BridgeContract.Call callOfThirdRollup(Address account) {
    var input =
        CallRouterContract.forward(
            rollups.get(2).chain(), Multicall3.ADDRESS, account, Words.call("getChainId()"));
    return new BridgeContract.Call(router, Address.ZERO, BigInteger.ZERO, 0, input);
  }

  private Bytes sale(boolean sellsGold, long amount, Address receiver) {
    return sellsGold
        ? sale(goldOn(b), silverOn(b), amount, receiver)
        : sale(silverOn(b), goldOn(b), amount, receiver);
  }

  /** Returns the Uniswap router calldata for a swap without a slippage limit. */
  static Bytes sale(Address sold, Address bought, long amount, Address receiver) {
    return Words.call(
        "exactInputSingle((address,address,uint24,address,uint256,uint256,uint256,uint160))",
        sold,
        bought,
        POOL_FEE,
        receiver,
        Long.MAX_VALUE,
        amount,
        0L,
        0L);
  }

  private static void give(LocalBatch batch, Address token, SigningKey user, long amount) {
    batch.call(token, TokenContract.transfer(user.address(), BigInteger.valueOf(amount)), CALL_GAS);
  }

  private void allow(LocalBatch batch, Side side, Address token, SigningKey user, Address spender) {
    var ownName = side.equals(a) ? GOLD : SILVER;
    var name = token.equals(side.own()) ? ownName : WRAPPERS_DOMAIN;
    batch.call(token, Permits.approval(user, side.chain(), token, name, spender, FUNDS), CALL_GAS);
  }
}
