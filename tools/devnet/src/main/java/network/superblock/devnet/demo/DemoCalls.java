package network.superblock.devnet.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.RelayContract;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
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

  record Invocation(Address contract, Bytes input) {}

  /** Returns the demo's two contract calls: on rollup A, then on rollup B. */
  List<Invocation> of(Demo demo) {
    return switch (demo) {
      case PINGPONG -> pingPong();
      case BRIDGE -> bridge(Demo.BRIDGED);
      case BRIDGE_NO_FUNDS -> bridge(TOO_MANY_TOKENS);
      case RELAY -> relay();
      case RECEIVE_WITHOUT_SEND -> List.of(pay(), receive("one"));
      case UNREAD_WRITE -> List.of(send(b, "one"), pay());
      case OUT_OF_ORDER -> List.of(send(b, "one", "two"), receive("two", "one"));
      case NON_PARTICIPANT -> List.of(send(OUTSIDER, "one"), pay());
    };
  }

  private List<Invocation> pingPong() {
    var contract = ChainSetup.ON_ROLLUPS.pingPong();
    return List.of(
        new Invocation(contract, PingPongContract.ping(b, contract, session, text("hi")).input()),
        new Invocation(contract, PingPongContract.pong(a, contract, session, text("ho")).input()));
  }

  private List<Invocation> bridge(BigInteger amount) {
    var contracts = ChainSetup.ON_ROLLUPS;
    return List.of(
        new Invocation(contracts.token(), TokenContract.crosschainTransfer(b, user, amount)),
        new Invocation(
            CallRouterContract.address(contracts.mailbox()), CallRouterContract.serve(List.of(a))));
  }

  private List<Invocation> relay() {
    return List.of(
        new Invocation(RELAY, RelayContract.lead(b, RELAY, session, HOPS, text("data"))),
        new Invocation(RELAY, RelayContract.follow(a, RELAY, session, HOPS)));
  }

  private Invocation send(ChainId to, String... labels) {
    return new Invocation(
        RELAY, RelayContract.send(to, RELAY, session, texts(labels), text("data")));
  }

  private Invocation receive(String... labels) {
    return new Invocation(RELAY, RelayContract.receiveAll(a, RELAY, session, texts(labels)));
  }

  private static Invocation pay() {
    var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
    return new Invocation(ChainSetup.ON_ROLLUPS.token(), transfer);
  }

  private static List<Bytes> texts(String... labels) {
    return Stream.of(labels).map(DemoCalls::text).toList();
  }

  private static Bytes text(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }
}
