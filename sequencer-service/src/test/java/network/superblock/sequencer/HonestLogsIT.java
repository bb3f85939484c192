package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.simulation.BundleSimulator;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.PingPongContract;
import network.superblock.contracts.SharedContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.BundleRound.SignedLeg;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.TopXt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An honest leg logs the same in a round and in a block, or it could be taken for a griefer. */
@Timeout(120)
@Tag("acceptance")
class HonestLogsIT {

  /** An account with this code accepts every signature (ERC-1271). */
  private static final Bytes WALLET = Bytes.fromHex("631626ba7e60e01b5f5260205ff3");

  private long nonce;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theBridgeAnOrderAndTheMailboxLogAsPlanned(boolean isOpStack) {
    try (var rollup = isOpStack ? TestRollup.onOpStack(71_305) : TestRollup.onGeth(71_304)) {
      var wallet = deploy(rollup);
      var app = rollup.pingPong();
      var label = Bytes.fromHex("504f4e47");
      var pong =
          new MailboxMessage(
              new MailboxHeader(PingPongXts.PEER, rollup.chain(), app, app, Hash32.ZERO, label),
              label);
      var send = BridgeContract.send(PingPongXts.PEER, Address.ZERO, BigInteger.ONE, wallet);
      var legs = new TestLegs(rollup);
      var trial =
          legs.command(
              List.of(
                  List.of(
                      sign(rollup, BridgeContract.address(rollup.mailbox()), send, 1, 2_000_000)),
                  List.of(
                      sign(
                          rollup,
                          OrdersContract.address(rollup.mailbox()),
                          orderToPing(rollup, wallet),
                          0,
                          2_000_000))),
              List.of(pong));
      var signed =
          trial.top().stream()
              .map(TopXt::leg)
              .map(leg -> new SignedLeg(leg.xt(), leg.peers(), List.of(pong), leg.transactions()));
      var round = new BundleRound(rollup.chain(), legs.announce(), List.of(), signed.toList());

      var planned =
          new BundleSimulator(rollup.chain(), rollup.mailbox())
              .run(rollup.client().simulation(round.block()), round)
              .orElseThrow();
      var built = (CommandResponse.Built) legs.runner.run(trial, () -> true);

      assertThat(built.results()).hasOnlyElementsOfType(SimulationResult.Succeeded.class);
      assertThat(planned).map(SimulatedLeg::logs).doesNotHaveDuplicates().isEqualTo(built.logs());
    }
  }

  private static Bytes orderToPing(TestRollup rollup, Address wallet) {
    var token = rollup.token();
    var none = BigInteger.ZERO;
    var ping = PingPongContract.ping(PingPongXts.PEER, rollup.pingPong(), Hash32.ZERO, Bytes.EMPTY);
    return OrdersContract.execute(
        wallet,
        new Permit2.Permit(new Permit2.TokenPermissions(token, none), none, BigInteger.TWO.pow(40)),
        new OrdersContract.Order(
            rollup.pingPong(), ping.input(), wallet, rollup.chain(), token, none, wallet, none),
        Bytes.EMPTY,
        Bytes.EMPTY);
  }

  /**
   * Deploys the shared contracts and a wallet, lets the bridge move ether, and returns the wallet's
   * address.
   */
  private Address deploy(TestRollup rollup) {
    var creation = Bytes.fromHex("6d").concat(WALLET).concat(Bytes.fromHex("5f52600e6012f3"));
    var wallet = new SharedContract("wallet", Hash32.ZERO, creation, 100_000, 0);
    var all =
        Stream.concat(Stream.of(wallet), SharedContract.of(rollup.mailbox()).stream())
            .map(it -> sign(rollup, it.deployer(), it.deployment(), 0, it.gas()));
    var limit =
        rollup.leg(
            TestRollup.DEPLOYER,
            BridgeContract.address(rollup.mailbox()),
            BridgeContract.setEtherLimit(BigInteger.TEN));
    var transactions = Stream.concat(all, Stream.of(limit.raw())).toList();
    var built =
        (BuildResult.Built) rollup.client().build(rollup.next(wallet.address()), transactions);
    assertThat(rollup.client().adopt(built.payload())).isInstanceOf(PayloadStatus.Valid.class);
    return wallet.address();
  }

  private Bytes sign(TestRollup rollup, Address to, Bytes data, long wei, long gas) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nonce++,
            gas,
            TestLegs.FEE,
            TestLegs.FEE,
            Optional.of(to),
            Wei.of(wei),
            data,
            List.of());
    return SignedTransaction.sign(body, TestRollup.ALICE, rollup.chain()).raw();
  }
}
