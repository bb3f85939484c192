package network.superblock.slot;

import java.time.Duration;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.leadership.LeadershipRules;
import network.superblock.protocol.slot.scheduling.SlotRules;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The publisher's settings.
 *
 * @param maxConcurrentInstances how many bundles may be voted on at a time
 * @param maxBundleSize how many xTs one bundle holds at most
 * @param reserveAfter how old a blocked offer becomes before it reserves its chains
 * @param maxWaiting how many offers of a slot wait for their turn at most; the queue's window for
 *     each of its three lanes must fit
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
    @DefaultValue("64") int maxConcurrentInstances,
    @DefaultValue("256") int maxBundleSize,
    @DefaultValue("30s") Duration reserveAfter,
    @DefaultValue("3072") int maxWaiting,
    @DefaultValue("250ms") Duration sealGrace,
    @DefaultValue("20000") int maxUnsettled,
    @DefaultValue("10m") Duration settleAfter,
    @DefaultValue("25") int patience,
    @DefaultValue("500ms") Duration heartbeat,
    @DefaultValue("1500ms") Duration silence,
    @DefaultValue("5s") Duration appendTimeout) {

  SlotRules rules(SlotSchedule schedule) {
    return new SlotRules(
        schedule,
        sealGrace,
        maxConcurrentInstances,
        maxBundleSize,
        reserveAfter,
        maxWaiting,
        maxUnsettled,
        settleAfter,
        patience);
  }

  LeadershipRules leadership(String replica) {
    return new LeadershipRules(replica, heartbeat, silence);
  }
}
