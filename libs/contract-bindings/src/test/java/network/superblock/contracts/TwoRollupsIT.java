package network.superblock.contracts;

import static network.superblock.contracts.TestValues.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.contracts.TwoRollups.Leg;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The demo applications over two real nodes. */
class TwoRollupsIT {

  private static final Hash32 SESSION = AbiWord.of(42);
  private static final BigInteger SUPPLY = BigInteger.valueOf(1000);

  private static TestChain a;
  private static TestChain b;

  private Address alice;
  private Address bob;
  private TwoRollups rollups;
  private RollupDeployment contracts;

  @BeforeAll
  static void startNodes() {
    a = TestChain.start(77777);
    b = TestChain.start(88888);
  }

  @AfterAll
  static void stopNodes() {
    a.close();
    b.close();
  }

  @BeforeEach
  void deploy() {
    rollups = new TwoRollups(a, b, SUPPLY);
    contracts = rollups.contracts();
    alice = contracts.owner();
    bob = TwoRollups.account(a, b);
  }

  @Test
  void pingPongIsATrueCycle() {
    var app = contracts.pingPong();
    var ping = PingPongContract.ping(b.id(), app, SESSION, text("how are you?"));
    var pong = PingPongContract.pong(a.id(), app, SESSION, text("fine"));

    rollups.execute(new Leg(a, alice, app, ping.input()), new Leg(b, bob, app, pong.input()));

    assertRootsMirror();
  }

  @Test
  void relayHopsThereAndBackAgain() {
    var app = contracts.relay();
    var lead = RelayContract.lead(b.id(), app, SESSION, 5, text("hello"));
    var follow = RelayContract.follow(a.id(), app, SESSION, 5);

    rollups.execute(new Leg(a, alice, app, lead), new Leg(b, bob, app, follow));

    assertRootsMirror();
  }

  /** The second transfer's messages have the headers of the first: they belong to another xT. */
  @Test
  void tokensMoveThereTwiceAndBack() {
    rollups.execute(send(a, alice, b, bob, 300), receive(b, bob, a));
    rollups.execute(send(a, alice, b, bob, 200), receive(b, bob, a));
    rollups.execute(send(b, bob, a, alice, 120), receive(a, alice, b));

    assertThat(balance(a, alice)).isEqualTo(620);
    assertThat(balance(b, bob)).isEqualTo(380);
    assertThat(supply(a) + supply(b)).isEqualTo(1000);
    assertRootsMirror();
  }

  private Leg send(TestChain from, Address sender, TestChain to, Address receiver, long amount) {
    var input = TokenContract.crosschainTransfer(to.id(), receiver, BigInteger.valueOf(amount));
    return new Leg(from, sender, contracts.token(), input);
  }

  private Leg receive(TestChain on, Address caller, TestChain from) {
    var router = CallRouterContract.address(contracts.mailbox());
    return new Leg(on, caller, router, CallRouterContract.serve(List.of(from.id())));
  }

  private void assertRootsMirror() {
    var fromA = a.read(contracts.mailbox(), MailboxContract.outboxRoot(b.id()));
    var fromB = b.read(contracts.mailbox(), MailboxContract.outboxRoot(a.id()));
    assertThat(fromA)
        .isNotEqualTo(Hash32.ZERO)
        .isEqualTo(b.read(contracts.mailbox(), MailboxContract.inboxRoot(a.id())));
    assertThat(fromB)
        .isNotEqualTo(Hash32.ZERO)
        .isEqualTo(a.read(contracts.mailbox(), MailboxContract.inboxRoot(b.id())));
  }

  private long balance(TestChain chain, Address account) {
    return chain.read(contracts.token(), TokenContract.balanceOf(account)).longValueExact();
  }

  private long supply(TestChain chain) {
    return chain.read(contracts.token(), TokenContract.totalSupply()).longValueExact();
  }
}
