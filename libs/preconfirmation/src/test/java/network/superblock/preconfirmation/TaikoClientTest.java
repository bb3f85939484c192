package network.superblock.preconfirmation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.TxListRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays what Taiko's own client does (branch permissionless-preconf, commit 5db4beac). */
@Timeout(120)
class TaikoClientTest {

  @AutoClose private final TestNode taiko = TestNode.start();

  @AutoClose
  private final TestNode ours =
      TestNode.start(SdkConfig.forChain(Samples.CHAIN, Samples.SLASHER)).connect(taiko);

  @Test
  void aPeerThatForwardsCommitmentsOfStrangersIsStillHeard() {
    for (var i = 1; i <= 50; i++) {
      var stranger = SigningKey.fromHex("%064x".formatted(i));
      gossip(Samples.signed(Samples.preconfirmation(1, Samples.GENESIS), stranger));
    }
    Samples.chain(22).forEach(this::gossip);

    TestNode.eventually("all its blocks", () -> ours.headNumber() == 22);
    assertThat(ours.events(SdkEvent.Refused.class)).isEmpty();
    assertThat(ours.events(SdkEvent.CommitmentPending.class)).isEmpty();
    assertThat(ours.node().peers().getFirst().conduct()).isPositive();
  }

  @Test
  void aChainBeginsWithAZeroParent() {
    gossip(Samples.signed(Samples.preconfirmation(1, Hash32.ZERO), Samples.KEY));

    TestNode.eventually("its first block", () -> ours.headNumber() == 1);
  }

  @Test
  void aCatchUpGetsEveryListThatItRequestsWithoutAPause() {
    var lists = IntStream.rangeClosed(1, 200).mapToObj(Samples::txList).toList();
    lists.forEach(list -> ours.sdk().storage().storeTxList(list, TestNode.CLOCK.instant()));
    var protocol = ours.sdk().config().protocols().txList();

    for (var list : lists) {
      var request = new TxListRequest(list.hash()).encode();
      assertThat(
              taiko
                  .node()
                  .host()
                  .request(ours.id(), protocol, request)
                  .toCompletableFuture()
                  .join())
          .isEqualTo(new RequestResult.Received(list.encode()));
    }
  }

  private void gossip(SignedCommitment signed) {
    var topic = taiko.sdk().config().protocols().commitmentTopic();
    taiko.node().host().gossip().publish(topic, signed.encode()).toCompletableFuture().join();
  }
}
