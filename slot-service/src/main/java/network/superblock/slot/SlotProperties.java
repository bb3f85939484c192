package network.superblock.slot;

import java.time.Duration;
import network.superblock.protocol.SlotSchedule;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.scheduling.SlotRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The publisher's settings.
 *
 * @param sealGrace how long before a slot's seal no xT starts any more
 * @param maxUnsettled above how many unsettled xTs none starts for the rollups that can't settle
 * @param settleAfter how old the last superblock becomes before one is built without an xT
 * @param patience at how many seals in a row a rollup may miss blocks that its partners wait for,
 *     before they settle without it
 * @param heartbeat how long the leader is silent at most
 * @param silence how long it may be silent before another replica claims the lead
 * @param appendTimeout how long an acknowledgement may take before the leadership ends
 */
@ConfigurationProperties("superblock.slot")
public record SlotProperties(
    @DefaultValue("250ms") Duration sealGrace,
    @DefaultValue("20000") int maxUnsettled,
    @DefaultValue("10m") Duration settleAfter,
    @DefaultValue("25") int patience,
    @DefaultValue("500ms") Duration heartbeat,
    @DefaultValue("1500ms") Duration silence,
    @DefaultValue("5s") Duration appendTimeout) {

  SlotRules rules(SlotSchedule schedule) {
    return new SlotRules(schedule, sealGrace, maxUnsettled, settleAfter, patience);
  }

  LeadershipRules leadership(String replica) {
    return new LeadershipRules(replica, heartbeat, silence);
  }
}
