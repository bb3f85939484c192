package network.superblock.slot.domain;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.slot.domain.scheduling.SlotRules;

/** The publisher's settings and registry in tests. */
public final class SlotFixtures {

  public static final SlotRules RULES = rules(20_000);

  private SlotFixtures() {}

  static SlotRules rules(int maxUnsettled) {
    return new SlotRules(
        Fixtures.SCHEDULE,
        /* sealGrace= */ Duration.ofMillis(250),
        maxUnsettled,
        /* settleAfter= */ Duration.ofMinutes(10),
        /* maxMissedSeals= */ 25,
        /* ruling= */ Optional.empty());
  }

  public static ActiveRollups rollups(ChainId... chains) {
    var anchors = new TreeMap<ChainId, BlockRef>();
    for (var chain : chains) {
      anchors.put(chain, Fixtures.block(chain, 0));
    }
    return new ActiveRollups(new L1BlockRef(1, Fixtures.hash("l1")), anchors);
  }
}
