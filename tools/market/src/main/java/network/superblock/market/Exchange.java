package network.superblock.market;

import java.math.BigInteger;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.TokenContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;

/**
 * The market's contracts: two tokens on both rollups, Uniswap's pool on B, and the apps around
 * them.
 *
 * @param remoteSwap on A
 * @param swapRouter Uniswap's, on B
 */
record Exchange(Side a, Side b, Address remoteSwap, Address swapRouter) {

  /** Each rollup begins with so much of each token, and may mint as much. */
  static final BigInteger ISSUE = BigInteger.TEN.pow(24);

  /** A trade has up to this many of a token's smallest unit. */
  static final long LARGEST_TRADE = 1_000_000_000_000L;

  /** Each trade changes what the next one buys, but 100,000 move the price by only 0.2 %. */
  private static final BigInteger LIQUIDITY = BigInteger.TEN.pow(20);

  private static final long FUNDS = 1_000_000 * LARGEST_TRADE;
  private static final Wei CENTIETHER = Wei.of(10_000_000_000_000_000L);
  private static final Wei GAS_MONEY = CENTIETHER.times(1_000);
  private static final long POOL_FEE = 3_000;
  private static final long CALL_GAS = 250_000;
  private static final String GOLD = "GOLD";
  private static final String SILVER = "SILVER";

  /** The contracts that both rollups have. */
  record Side(RollupNodes nodes, Address gold, Address silver, Address oneBlockTransfer) {

    ChainId chain() {
      return nodes.chain();
    }
  }

  /** Adds the whole deployment to the funder's batches. All addresses follow from its nonces. */
  static Exchange deploy(MarketNetwork network, LocalBatch onA, LocalBatch onB) {
    var router = CallRouterContract.address(network.mailbox());
    var a = createTokens(network, onA);
    var b = createTokens(network, onB);
    link(router, a, onA, b);
    link(router, b, onB, a);
    var factory = onB.create(MarketCode.uniswap("v3-core", "UniswapV3Factory"));
    var swapRouter =
        onB.create(MarketCode.uniswap("v3-periphery", "SwapRouter", factory, Address.ZERO));
    var agent = onB.create(MarketCode.own("PoolAgent", factory, swapRouter, b.gold(), b.silver()));
    onB.call(b.gold(), TokenContract.transfer(agent, LIQUIDITY), CALL_GAS);
    onB.call(b.silver(), TokenContract.transfer(agent, LIQUIDITY), CALL_GAS);
    onB.call(agent, Words.call("fillPool()"), 4 * CALL_GAS);
    var remoteSwap = onA.create(MarketCode.own("RemoteSwap", router, a.gold(), b.chain(), agent));
    return new Exchange(a, b, remoteSwap, swapRouter);
  }

  /** The batch must go on with {@link #link}, which creates the side's third contract. */
  private static Side createTokens(MarketNetwork network, LocalBatch batch) {
    var owner = network.funder().address();
    var gold = batch.create(TokenContract.creation(GOLD, GOLD, network.mailbox(), owner, ISSUE));
    var silver =
        batch.create(TokenContract.creation(SILVER, SILVER, network.mailbox(), owner, ISSUE));
    return new Side(batch.rollup(), gold, silver, batch.nextContract());
  }

  private static void link(Address router, Side side, LocalBatch batch, Side peer) {
    batch.create(
        MarketCode.own(
            "OneBlockTransfer", router, side.gold(), peer.chain(), peer.oneBlockTransfer()));
    batch.call(
        side.gold(), TokenContract.setPeer(peer.chain(), peer.gold(), ISSUE, ISSUE), CALL_GAS);
    batch.call(
        side.silver(), TokenContract.setPeer(peer.chain(), peer.silver(), ISSUE, ISSUE), CALL_GAS);
  }

  /** Adds the ether, tokens and allowances that a role needs for some hours. */
  void fund(TraderRole role, SigningKey user, LocalBatch onA, LocalBatch onB) {
    if (role != TraderRole.RELAYED_SWAPPER) {
      var ether = role == TraderRole.NEWCOMER ? GAS_MONEY.times(20) : GAS_MONEY;
      onA.pay(user.address(), ether);
      onB.pay(user.address(), ether);
    }
    give(onA, a.gold(), user, FUNDS);
    if (!role.swaps()) {
      give(onB, b.gold(), user, FUNDS);
    }
    switch (role) {
      case SWAPPER -> allow(onA, a, a.gold(), user, remoteSwap);
      case RELAYED_SWAPPER -> allow(onA, a, a.gold(), user, Permit2.ADDRESS);
      case ONE_BLOCK -> {
        allow(onA, a, a.gold(), user, a.oneBlockTransfer());
        allow(onB, b, b.gold(), user, b.oneBlockTransfer());
      }
      case LOCAL_TRADER -> {
        give(onB, b.silver(), user, FUNDS);
        allow(onB, b, b.gold(), user, swapRouter);
        allow(onB, b, b.silver(), user, swapRouter);
      }
      case MOVER, NEWCOMER, NONCE_THIEF -> {}
    }
  }

  /** Adds what a new wallet needs for one swap. */
  void fundOneSwap(SigningKey wallet, LocalBatch onA, LocalBatch onB) {
    onA.pay(wallet.address(), CENTIETHER.times(5));
    onB.pay(wallet.address(), CENTIETHER.times(5));
    give(onA, a.gold(), wallet, LARGEST_TRADE);
    allow(onA, a, a.gold(), wallet, remoteSwap);
  }

  /** Adds a swap on B alone, at any price. */
  void swapLocally(LocalBatch onB, Address trader, boolean sellsGold, long amount) {
    var input =
        Words.call(
            "exactInputSingle((address,address,uint24,address,uint256,uint256,uint256,uint160))",
            sellsGold ? b.gold() : b.silver(),
            sellsGold ? b.silver() : b.gold(),
            POOL_FEE,
            trader,
            Long.MAX_VALUE,
            amount,
            0L,
            0L);
    onB.call(swapRouter, input, CALL_GAS);
  }

  /** Returns the input of {@link #remoteSwap}. */
  static Bytes swap(long amount, long minimum, Address receiver) {
    return Words.call("swap(uint256,uint256,address)", amount, minimum, receiver);
  }

  private static void give(LocalBatch batch, Address token, SigningKey user, long amount) {
    batch.call(token, TokenContract.transfer(user.address(), BigInteger.valueOf(amount)), CALL_GAS);
  }

  private static void allow(
      LocalBatch batch, Side side, Address token, SigningKey user, Address spender) {
    var name = token.equals(side.gold()) ? GOLD : SILVER;
    batch.call(token, Permits.approval(user, side.chain(), token, name, spender, FUNDS), CALL_GAS);
  }
}
