package network.superblock.slot;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.scheduling.Ruling;
import network.superblock.slot.domain.scheduling.SlotRules;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The publisher's settings.
 *
 * @param sealGrace how long before a slot's seal new xTs stop starting
 * @param maxUnsettled the number of unsettled xTs at which rollups that cannot settle get no new
 *     xTs
 * @param settleAfter the time after which a superblock is built even without xTs
 * @param maxMissedSeals for how many consecutive slots a rollup may fail to include committed xTs
 *     before its partners settle without it
 * @param heartbeat the maximum interval between the leader's writes
 * @param leaderTimeout how long the leader may be unresponsive before another replica claims
 *     leadership
 * @param appendTimeout how long the leader waits for Kafka's acknowledgement before it steps down
 * @param decide ends an undecided instance after both rollups have lost their disks, such as {@code
 *     commit 120/3} or {@code abort 120/3}
 */
@ConfigurationProperties("superblock.slot")
public record SlotProperties(
    @DefaultValue("250ms") Duration sealGrace,
    @DefaultValue("20000") int maxUnsettled,
    @DefaultValue("10m") Duration settleAfter,
    @DefaultValue("25") int maxMissedSeals,
    @DefaultValue("500ms") Duration heartbeat,
    @DefaultValue("1500ms") Duration leaderTimeout,
    @DefaultValue("5s") Duration appendTimeout,
    @Nullable String decide) {

  private static final Pattern RULING = Pattern.compile("(commit|abort) +(\\d{1,18})/(\\d{1,9})");

  SlotRules rules(SlotSchedule schedule) {
    return new SlotRules(
        schedule,
        sealGrace,
        maxUnsettled,
        settleAfter,
        maxMissedSeals,
        Optional.ofNullable(decide).map(SlotProperties::ruling));
  }

  static Ruling ruling(String text) {
    var parts = RULING.matcher(text.strip());
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "superblock.slot.decide needs commit or abort and an instance, such as: commit 120/3");
    }
    var instance =
        new InstanceId(
            new Slot(Long.parseLong(parts.group(2))),
            new SequenceNumber(Integer.parseInt(parts.group(3))));
    return new Ruling(instance, parts.group(1).equals("commit"));
  }

  LeadershipRules leadership(String replica) {
    return new LeadershipRules(replica, heartbeat, leaderTimeout);
  }
}
