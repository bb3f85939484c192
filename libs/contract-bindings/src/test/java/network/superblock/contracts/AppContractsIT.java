package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.contracts.OrdersContract.Escrow;
import network.superblock.contracts.OrdersContract.OnchainOrder;
import network.superblock.contracts.OrdersContract.Open;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.contracts.OrdersContract.Refunded;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares what the bindings compute and decode with what the real contracts do. */
class AppContractsIT {

  private static final BigInteger AMOUNT = BigInteger.valueOf(100);
  private static final BigInteger FEE = BigInteger.valueOf(7);
  private static final BigInteger REFUND_FEE = BigInteger.valueOf(3);

  @AutoClose private static final TestChain A = TestChain.start(77777);
  @AutoClose private static final TestChain B = TestChain.start(88888);

  private Address user;
  private Address relayer;
  private Address token;
  private Address mailbox;
  private AppContracts newest;

  @BeforeEach
  void deploy() {
    var contracts = new TwoRollups(A, B, AMOUNT).contracts();
    user = contracts.owner();
    relayer = TwoRollups.account(A, B);
    token = contracts.token();
    mailbox = contracts.mailbox();
    newest = AppContracts.newest(mailbox);
  }

  @Test
  void derivesTheAccountsOfEveryVersion() {
    SharedContract.ofVersion1(mailbox).forEach(it -> A.send(user, it.deployer(), it.deployment()));
    var network = NetworkAccounts.of(mailbox);

    assertThat(AppContracts.all(mailbox))
        .hasSize(2)
        .allSatisfy(it -> {
          assertThat(A.read(it.orders(), OrdersContract.executorOf(user)))
              .isEqualTo(it.executorOf(user));
          assertThat(A.read(it.bridge(), BridgeContract.accountOf(B.id(), user)))
              .isEqualTo(it.accountOf(B.id(), user));
          assertThat(A.read(it.bridge(), BridgeContract.wrapperOf(B.id(), token)))
              .isEqualTo(it.wrapperOf(B.id(), token));
          assertThat(List.of(it.orders(), it.bridge(), it.wrapperCode(), it.accountCode()))
              .allMatch(A::hasCode)
              .allMatch(network::isNetworkContract);
          assertThat(AppContracts.withOrders(mailbox, it.orders())).contains(it);
          assertThat(AppContracts.withBridge(mailbox, it.bridge())).contains(it);
        });
  }

  @Test
  void opensAndFillsAnOrder() {
    var order = order();
    var id = open(order);
    assertThat(balanceOf(newest.escrowOf(id))).isEqualTo(AMOUNT);
    assertThat(A.read(newest.orders(), OrdersContract.escrow(id)))
        .isEqualTo(new Escrow(user, order.fillDeadline(), Escrow.Status.OPEN, token, REFUND_FEE));

    A.send(relayer, newest.orders(), OrdersContract.fill(user, order));

    assertThat(statusOf(id)).isEqualTo(Escrow.Status.FILLED);
    assertThat(balanceOf(relayer)).isEqualTo(FEE);
    assertThat(NetworkAccounts.of(mailbox).isExecutor(A.codeAt(newest.executorOf(user)))).isTrue();
  }

  @Test
  void refundsAnOrderAfterItsDeadline() {
    var order = order();
    var id = open(order);
    A.skipTo(order.fillDeadline() + 1);

    var logs = A.send(relayer, newest.orders(), OrdersContract.refund(id, relayer));

    assertThat(Refunded.of(find(logs, Refunded.TOPIC)))
        .isEqualTo(new Refunded(id, user, token, AMOUNT.subtract(REFUND_FEE), REFUND_FEE));
    assertThat(statusOf(id)).isEqualTo(Escrow.Status.REFUNDED);
  }

  @Test
  void aTransferWithoutALimitSaysWhatToDo() {
    A.send(user, newest.bridge(), BridgeContract.setUnlimitedByDefault(false));
    A.send(user, token, TokenContract.approve(newest.bridge(), AMOUNT));

    var refusal =
        A.refusal(user, newest.bridge(), BridgeContract.send(B.id(), token, AMOUNT, user));

    assertThat(refusal.text())
        .startsWith("LimitNotChosen(chainId: 88888, token: " + token)
        .endsWith("'superblock rollup limit'");
  }

  /** Returns an order whose app spends nothing. */
  private OnchainOrder order() {
    var app = A.deploy(relayer, Bytes.fromHex("60015ff3"));
    var order =
        new Order(app, Bytes.fromHex("c0ffee"), user, A.id(), token, BigInteger.ZERO, relayer, FEE);
    return new OnchainOrder(token, AMOUNT, BigInteger.TWO, A.time() + 3_600, REFUND_FEE, order);
  }

  private Hash32 open(OnchainOrder order) {
    var id = OrdersContract.orderId(A.id(), newest.orders(), user, order);
    assertThat(statusOf(id)).isEqualTo(Escrow.Status.NONE);
    A.send(user, token, TokenContract.approve(newest.orders(), AMOUNT));
    var logs = A.send(user, newest.orders(), OrdersContract.open(order));
    assertThat(Open.of(find(logs, Open.TOPIC))).isEqualTo(new Open(id, user, order));
    return id;
  }

  private Escrow.Status statusOf(Hash32 id) {
    return A.read(newest.orders(), OrdersContract.escrow(id)).status();
  }

  private BigInteger balanceOf(Address account) {
    return A.read(token, TokenContract.balanceOf(account));
  }

  private static ContractLog find(List<ContractLog> logs, Hash32 topic) {
    return logs.stream()
        .filter(it -> it.topics().getFirst().equals(topic))
        .findFirst()
        .orElseThrow();
  }
}
