package network.superblock.bench.rollups;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * A toy app. The swap takes gold on the rollup {@code from}, and the pool pays silver on the rollup
 * {@code to}.
 */
record SwapApp(ChainId from, Address gold, Address swap, ChainId to, Address silver, Address pool) {

  static final String GOLD = "GOLD";

  /** The pool gets all silver, which is twice its initial reserve of gold. */
  static final BigInteger SUPPLY = BigInteger.TWO.multiply(BigInteger.TEN.pow(18 + 4));

  private static final DevKey OWNER = Accounts.user(2);
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final long CREATION_GAS = 4_000_000;
  private static final long CALL_GAS = 300_000;

  static SwapApp deploy(NodeClient a, NodeClient b) {
    var from = a.chain();
    var to = b.chain();
    var router = CallRouterContract.address(MAILBOX);
    var gold = create(a, token(GOLD));
    var silver = create(b, token("SILVER"));
    var pool = create(b, Fixtures.poolCreation(silver));
    send(a, router, List.of(Fixtures.createProxy(to, pool)));
    var swap = create(a, Fixtures.swapCreation(gold, a.read(router, Fixtures.proxyOf(to, pool))));
    var swapProxy = b.read(router, Fixtures.proxyOf(from, swap));
    send(b, pool, List.of(Fixtures.transferOwnership(swapProxy)));
    send(b, silver, List.of(TokenContract.transfer(pool, SUPPLY)));
    return new SwapApp(from, gold, swap, to, silver, pool);
  }

  /** Gives gold to the users, and sends their approvals of Permit2. They get no ether. */
  void fund(NodeClient a, List<SwapUser> users) {
    var calls = new ArrayList<Bytes>();
    for (var user : users) {
      calls.add(TokenContract.transfer(user.address(), BigInteger.valueOf(SwapUser.FUNDS)));
      calls.add(user.approval());
    }
    send(a, gold, calls);
  }

  /** Reads an account's balance of a token. */
  interface Balances {
    BigInteger of(ChainId chain, Address token, Address account);
  }

  /** Describes each balance that differs from what the users have booked. */
  List<String> wrongBalances(List<SwapUser> users, Balances balances) {
    var sold = users.stream().mapToLong(SwapUser::sold).sum();
    var bought = users.stream().mapToLong(SwapUser::bought).sum();
    var wrong = new ArrayList<String>();
    compare("the swap's gold", balances.of(from, gold, swap), sold, wrong);
    compare("the pool's payments", SUPPLY.subtract(balances.of(to, silver, pool)), bought, wrong);
    for (var user : users) {
      var account = user.address();
      var left = SwapUser.FUNDS - user.sold();
      compare("the gold of " + account, balances.of(from, gold, account), left, wrong);
      compare("the silver of " + account, balances.of(to, silver, account), user.bought(), wrong);
    }
    return wrong;
  }

  private static void compare(String what, BigInteger actual, long expected, List<String> wrong) {
    if (!actual.equals(BigInteger.valueOf(expected))) {
      wrong.add("%s: %s, not %d".formatted(what, actual, expected));
    }
  }

  private static Bytes token(String name) {
    return TokenContract.creation(name, name, MAILBOX, OWNER.address(), SUPPLY);
  }

  private static Address create(NodeClient rollup, Bytes creation) {
    var receipt = OWNER.transact(rollup, Optional.empty(), creation, CREATION_GAS);
    return receipt.created().orElseThrow();
  }

  private static void send(NodeClient rollup, Address contract, List<Bytes> calls) {
    var nonce = rollup.nextNonce(OWNER.address());
    var sent = new ArrayList<Hash32>();
    for (var call : calls) {
      sent.add(
          rollup.send(OWNER.sign(rollup.chain(), nonce, Optional.of(contract), call, CALL_GAS)));
      nonce++;
    }
    sent.forEach(rollup::awaitSuccess);
  }
}
