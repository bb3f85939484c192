package network.superblock.bench.attacks;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.order.SignedOrder;
import network.superblock.bench.rollups.Fixtures;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.Market;
import network.superblock.market.Permits;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.LegBudget;

/** Signs the attacker's xTs and orders in a benchmark. They call contracts/bench/Griefer.sol. */
final class Griefer {

  static final ChainId A = Rollup.number(0).chain();
  static final ChainId B = Rollup.number(1).chain();

  /** The most gas that the attacker spends in one xT to build up reputation in the queue. */
  static final long MAX_EARNED = 5_000_000;

  private static final long MAX_GAS = 4_500_000;
  private static final long SMALL_LEG = 200_000;

  /** A client needs some hundred milliseconds for this much of the slowest gas. */
  private static final long SLOW_GAS = 600_000;

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Wei TIP = FreshKeys.GWEI.times(10);

  /** An attacker's xTs expire this long after its attack, so they cannot skew the next run. */
  private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(4);

  private record Legs(Bytes input, long gasOnA, long gasOnB) {}

  private final NetworkId network;
  private final RelayerTerms relayer;
  private final Address contract;
  private final Market.LocalSale sale;

  /** Deploys the attack contract from an unused key, so both rollups give it the same address. */
  Griefer(SuperblockClient console, RollupClient client, SigningKey deployer, Market market) {
    this.network =
        new NetworkId(
            console.rollup(A).call("superblock_getNetwork").required("networkId").asString());
    this.relayer = console.relayer().terms();
    // These MODEXP input sizes were the slowest we tried. op-geth lacks EIP-7883 pricing.
    var code =
        client == RollupClient.OP_STACK
            ? Fixtures.grieferCreation(A, B, 8, 1_024)
            : Fixtures.grieferCreation(A, B, 32, 32);
    var creation = FreshKeys.running(code, 3_000_000);
    var onA = console.rollup(A).send(SignedTransaction.sign(creation, deployer, A).raw());
    var onB = console.rollup(B).send(SignedTransaction.sign(creation, deployer, B).raw());
    console.rollup(A).awaitSuccess(onA);
    this.contract = console.rollup(B).awaitSuccess(onB).created().orElseThrow();
    this.sale = market.fundLocalSales(contract);
  }

  /** Signs an honest xT that pays for at least {@code gas}, to earn reputation. */
  XtRequest earning(SigningKey key, long nonce, long gas, Instant deadline) {
    var limit = gas / 2 + SMALL_LEG;
    var legs = new Legs(Fixtures.call("earn(uint256)", AbiWord.of(gas / 2)), limit, limit);
    return sign(key, nonce, legs, TIP, deadline);
  }

  /** Signs a malicious xT. Adds {@code sendIndex} to the tip to make each xT unique. */
  XtRequest xt(Attack attack, SigningKey key, long nonce, int sendIndex, Instant end) {
    var until = AbiWord.of(end.getEpochSecond());
    var tip =
        Wei.of((attack == Attack.UNFUNDED ? 1L << 50 : TIP.amount().longValueExact()) + sendIndex);
    if (attack == Attack.UNFUNDED_SPONSORED) {
      return sponsorUnfunded(key, nonce, tip, end.plus(EXPIRY_MARGIN));
    }
    var legs =
        switch (attack) {
          case SLOW_TRIAL, MODEXP ->
              new Legs(Fixtures.call("stall(uint256)", until), SMALL_LEG, MAX_GAS);
          case UNSETTLED ->
              new Legs(Fixtures.call("neverSettle(uint256)", until), 250_000, 250_000);
          case MESSAGES ->
              new Legs(failing(InboxLimits.MAX_MESSAGES, 1_000_000), 1_500_000, LegBudget.GAS_USED);
          case UNFUNDED, TWO_FACED -> new Legs(failing(1, 0), SMALL_LEG, SMALL_LEG);
          case UNQUOTED -> new Legs(failing(1, LegBudget.GAS_USED), SMALL_LEG, MAX_GAS);
          case POOL -> new Legs(selling(), SMALL_LEG, 400_000);
          case FIRST_ONLY ->
              new Legs(
                  Fixtures.call("oncePerBlock(uint256)", AbiWord.of(SLOW_GAS)),
                  SMALL_LEG,
                  3_000_000);
          case SLOW_ORDERS, UNFUNDED_SPONSORED ->
              throw new IllegalArgumentException(attack + " does not call the contract directly");
        };
    return sign(key, nonce, legs, tip, end.plus(EXPIRY_MARGIN));
  }

  /** Signs an xT that wraps a transaction whose sender cannot pay for its gas. */
  private XtRequest sponsorUnfunded(SigningKey key, long nonce, Wei tip, Instant deadline) {
    var cap = tip.times(5);
    var router = CallRouterContract.address(MAILBOX);
    var unpaid = Transaction.call(0, SMALL_LEG, cap, tip, contract, Fixtures.call("accept()"));
    return new XtBuilder(network, MAILBOX, deadline)
        .add(
            A,
            key,
            Transaction.call(
                nonce, SMALL_LEG, cap, tip, router, CallRouterContract.serve(List.of())))
        .addSponsoredTx(A, SignedTransaction.sign(unpaid, FreshKeys.unfunded(), A))
        .add(
            B,
            key,
            Transaction.call(
                nonce, SMALL_LEG, cap, tip, router, CallRouterContract.serve(List.of(A))))
        .sign();
  }

  /** Signs an attacker's relayer order that executes slowly. The signer needs no tokens. */
  SignedOrder order(SigningKey user, long nonce, Instant end) {
    var token = ChainSetup.ON_ROLLUPS.token();
    var deadline = end.plus(ApiLimits.MIN_ORDER_LIFETIME).getEpochSecond();
    var permit =
        new Permit2.Permit(
            new Permit2.TokenPermissions(token, BigInteger.ZERO),
            BigInteger.valueOf(nonce),
            BigInteger.valueOf(deadline));
    var input =
        Fixtures.call(
            "stallOrder(address,uint256)",
            AbiWord.of(CallRouterContract.address(MAILBOX)),
            AbiWord.of(end.getEpochSecond()));
    var order =
        new OrdersContract.Order(
            contract,
            input,
            user.address(),
            A,
            token,
            BigInteger.ZERO,
            relayer.address(),
            BigInteger.ZERO);
    return Permits.order(user, A, relayer.orders(), permit, order);
  }

  private static Bytes failing(long messages, long work) {
    return Fixtures.call("fail(uint256,uint256)", AbiWord.of(messages), AbiWord.of(work));
  }

  private Bytes selling() {
    return Fixtures.call(
            "sell(address,address)", AbiWord.of(sale.token()), AbiWord.of(sale.router()))
        .concat(sale.input());
  }

  private XtRequest sign(SigningKey key, long nonce, Legs legs, Wei tip, Instant deadline) {
    var cap = tip.times(5);
    return new XtBuilder(network, MAILBOX, deadline)
        .add(A, key, Transaction.call(nonce, legs.gasOnA(), cap, tip, contract, legs.input()))
        .add(B, key, Transaction.call(nonce, legs.gasOnB(), cap, tip, contract, legs.input()))
        .sign();
  }
}
