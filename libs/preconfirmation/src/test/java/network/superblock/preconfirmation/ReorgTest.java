package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.KEY;
import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.txList;
import static network.superblock.preconfirmation.TestNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.preconfirmation.api.SdkCommand;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.NoopLookahead;
import network.superblock.preconfirmation.lookahead.SlotAssignment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.MemoryStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a reorg of L1, with a peer that has what is missing then. */
@Timeout(120)
class ReorgTest {

  private static final Lookahead BEFORE = new NoopLookahead(KEY.address());
  private volatile Lookahead schedule = BEFORE;

  @Test
  void everybodyIsToldAndWhatFellIsFetchedAgain() {
    Lookahead now = (time, end) -> schedule.assignmentOf(time, end);
    var config = TestNode.config();
    try (var a = TestNode.start();
        var b = TestNode.start(config, new MemoryStorage(config.caches()), now, TestNode.CLOCK)) {
      b.connect(a).sdk().startCatchUp().join();
      var blocks = chain(5);
      for (var i = 0; i < 5; i++) {
        a.sdk().publish(blocks.get(i), txList(i + 1)).join();
      }
      eventually("all five", () -> b.headNumber() == 5);

      var fourth = blocks.get(3).preconfirmation().timestamp();
      schedule =
          (time, end) ->
              time.compareTo(fourth) < 0
                  ? BEFORE.assignmentOf(time, end)
                  : new SlotAssignment.Impossible();
      b.sdk().execute(new SdkCommand.NoticeReorg(UInt256.of(2))).join();
      eventually("the fall", () -> b.events(SdkEvent.HeadChanged.class).size() > 5);
      eventually("the notice", () -> !b.events(SdkEvent.ReorgNoticed.class).isEmpty());
      assertThat(b.events(SdkEvent.ReorgNoticed.class))
          .containsExactly(new SdkEvent.ReorgNoticed(UInt256.of(2)));
      schedule = BEFORE;
      eventually("what fell", () -> b.headNumber() == 5);
    }
  }
}
