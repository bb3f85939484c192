package network.superblock.devnet.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.RelayContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Encodes the contract calls of the demos between rollups A and B. */
record DemoCalls(ChainId a, ChainId b, Address user, Hash32 session) {
  private static final Address RELAY = ChainSetup.ON_ROLLUPS.relay();
  private static final BigInteger TOO_MANY_TOKENS = BigInteger.TEN.pow(27);
  private static final ChainId OUTSIDER = new ChainId(12_345);
  private static final int HOPS = 4;

  record Invocation(ChainId chain, Address contract, Bytes input) {}

  /** Returns the demo's contract calls: those on rollup A, then those on rollup B. */
  List<Invocation> of(Demo demo) {
    return switch (demo) {
      case PINGPONG -> pingPong();
      case BRIDGE -> bridge(Demo.BRIDGED);
      case BRIDGE_NO_FUNDS -> bridge(TOO_MANY_TOKENS);
      case RELAY -> relay();
      case RECEIVE_WITHOUT_SEND -> List.of(pay(a), receive("one"));
      case UNREAD_WRITE -> List.of(send(b, "one"), pay(b));
      case OUT_OF_ORDER -> List.of(send(b, "one", "two"), receive("two", "one"));
      case NON_PARTICIPANT -> List.of(send(OUTSIDER, "one"), pay(b));
    };
  }

  private List<Invocation> pingPong() {
    var contract = ChainSetup.ON_ROLLUPS.pingPong();
    return List.of(
        new Invocation(
            a, contract, PingPongContract.ping(b, contract, session, text("hi")).input()),
        new Invocation(
            b, contract, PingPongContract.pong(a, contract, session, text("ho")).input()));
  }

  private List<Invocation> bridge(BigInteger amount) {
    var gold = ChainSetup.ON_ROLLUPS.token();
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox();
    var bridge = BridgeContract.address(mailbox);
    var reserve = DevReserve.ofGold(b, a);
    var exchange = ReserveContract.exchangeAll(reserve.address(), reserve.wrapper(), user);
    var request =
        new BridgeContract.Request(
            b, gold, amount, List.of(exchange), a, gold, BigInteger.ZERO, user);
    return List.of(
        new Invocation(a, gold, TokenContract.approve(bridge, amount)),
        new Invocation(a, bridge, BridgeContract.sendAndCall(request)),
        new Invocation(
            b, CallRouterContract.address(mailbox), CallRouterContract.serve(List.of(a))));
  }

  private List<Invocation> relay() {
    return List.of(
        new Invocation(a, RELAY, RelayContract.lead(b, RELAY, session, HOPS, text("data"))),
        new Invocation(b, RELAY, RelayContract.follow(a, RELAY, session, HOPS)));
  }

  private Invocation send(ChainId to, String... labels) {
    return new Invocation(
        a, RELAY, RelayContract.send(to, RELAY, session, texts(labels), text("data")));
  }

  private Invocation receive(String... labels) {
    return new Invocation(b, RELAY, RelayContract.receiveAll(a, RELAY, session, texts(labels)));
  }

  private static Invocation pay(ChainId chain) {
    var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
    return new Invocation(chain, ChainSetup.ON_ROLLUPS.token(), transfer);
  }

  private static List<Bytes> texts(String... labels) {
    return Stream.of(labels).map(DemoCalls::text).toList();
  }

  private static Bytes text(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }
}
