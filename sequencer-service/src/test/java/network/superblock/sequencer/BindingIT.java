package network.superblock.sequencer;

import static network.superblock.sequencer.PingPongXts.PEER;
import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real sequencer meets xTs that no honest queue would offer, and legs that come alone. */
@Timeout(180)
@Tag("acceptance")
class BindingIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();

  @Test
  void runsALegOnlyWithItsXtOnAnvil() {
    var publisher = ScriptedPublisher.start(network);
    try (var rollup = TestRollup.onAnvil(71_091, network.clock());
        var sequencer = RunningSequencer.start(network, rollup)) {
      play(publisher, rollup, sequencer, () -> sequencer.makeBlocks(network.clock(), 1));
    }
  }

  @Test
  void runsALegOnlyWithItsXtOnGeth() {
    var publisher = ScriptedPublisher.start(network.inRealTime(ScriptedPublisher.longSlots()));
    try (var rollup = TestRollup.onGeth(71_092);
        var sequencer = RunningSequencer.start(network, rollup)) {
      play(publisher, rollup, sequencer, () -> rollup.awaitBlocks(1));
    }
  }

  private static void play(
      ScriptedPublisher publisher,
      TestRollup rollup,
      RunningSequencer sequencer,
      Runnable nextBlock) {
    publisher.open(rollup);
    sequencer.awaitInSync();
    var delegation = delegation(rollup);
    var xt =
        rollup.newXt().add(rollup.chain(), ALICE, delegation).add(PEER, BOB, delegation).sign();
    var other = PingPongXts.next(rollup);

    var cheat =
        new XtRequest(List.of(xt.transactions().getFirst(), other.transactions().getLast()));
    var instance = publisher.start(cheat);
    var refusal =
        ((Ballot.Abort) publisher.vote(instance, VoteNumber.NONE.next()).ballot()).refusal();
    assertThat(refusal.cause()).isEqualTo(VoteRefusal.Cause.BAD_BINDING);
    publisher.abort(cheat, instance);

    // The leg enters the mempool past the sequencer, as it can on an OP rollup.
    var leg = xt.transactionsOn(rollup.chain()).getFirst();
    rollup.client().submit(leg);
    var local = sequencer.send(rollup.pay(BOB, BOB.address()));
    nextBlock.run();
    await().atMost(TIMEOUT).until(() -> sequencer.isMined(local));
    nextBlock.run();
    var hash = Keccak256.hash(leg).toString();
    assertThat(sequencer.call("eth_getTransactionReceipt", hash).hasNonNull("result")).isFalse();

    var vote = publisher.vote(publisher.start(xt), VoteNumber.NONE.next());
    publisher.awaitCandidateAccepted(vote);
    publisher.commit(xt, vote);
    sequencer.awaitInSync();
    nextBlock.run();
    publisher.blockWith(rollup, vote.instance());
    var code = sequencer.call("eth_getCode", ALICE.address().toString(), "latest");
    assertThat(code.path("result").asString())
        .isEqualTo("0xef0100" + rollup.pingPong().bytes().toHex());
  }

  /** Returns Alice's first transaction, which gives her account a contract's code (EIP-7702). */
  private static Transaction delegation(TestRollup rollup) {
    var plain = rollup.leg(ALICE, BOB.address(), Bytes.EMPTY).body();
    return new Transaction(
        Transaction.Type.SET_CODE,
        plain.nonce(),
        plain.gasLimit(),
        plain.feeCap(),
        plain.tipCap(),
        plain.recipient(),
        Wei.ZERO,
        Bytes.EMPTY,
        List.of(),
        List.of(Authorization.sign(rollup.chain(), rollup.pingPong(), plain.nonce() + 1, ALICE)));
  }
}
