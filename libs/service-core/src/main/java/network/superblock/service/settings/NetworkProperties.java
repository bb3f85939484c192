package network.superblock.service.settings;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.settlement.Ledger;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The network's settings, which must be the same in all its services.
 *
 * @param id names the network; part of what is signed, so that no message is valid in another
 *     network
 * @param genesis when slot 1 starts; aligned with an Ethereum slot, never a process's start time
 * @param genesisHash the parent of the first superblock; not zero
 * @param slotDuration a slot's length
 * @param sealCutover the time into a slot after which the slot takes no more xTs
 * @param scpTimer how long the participants of an xT have to vote
 * @param minL1Depth the minimum time by which an OP block's L1 origin must precede the block, for
 *     the block to take xTs. The default, four Ethereum slots, matches op-node's default
 * @param partitions how many partitions the Kafka topics that are keyed by chain had when the
 *     network began. It decides where each chain's records go, so it must never change
 */
@Validated
@ConfigurationProperties("superblock.network")
public record NetworkProperties(
    @NotBlank String id,
    @NotNull Instant genesis,
    @NotNull
        @Pattern(
            regexp = "(0x)?(?!0{64})\\p{XDigit}{64}",
            message = "must be 32 bytes in hex, and not zero")
        String genesisHash,
    @DefaultValue(SlotSchedule.DEFAULT_SLOT_SECONDS + "s") Duration slotDuration,
    @DefaultValue("8s") Duration sealCutover,
    @DefaultValue(SlotSchedule.DEFAULT_SCP_SECONDS + "s") Duration scpTimer,
    @DefaultValue("48s") @DurationMin(nanos = 0) Duration minL1Depth,
    @DefaultValue("" + Topic.DEFAULT_PARTITIONS) @Positive int partitions) {

  public NetworkProperties {
    var _ = new SlotSchedule(genesis, slotDuration, sealCutover, scpTimer);
  }

  public SlotSchedule schedule() {
    return new SlotSchedule(genesis, slotDuration, sealCutover, scpTimer);
  }

  /** Returns the publisher's initial settlement state, before the first superblock. */
  public Ledger genesisLedger() {
    return Ledger.genesis(Hash32.fromHex(genesisHash));
  }

  /** Returns the L1 settlement contract's state before the first superblock. */
  public SettledState genesisState() {
    return new SettledState(
        new SuperblockNumber(0),
        Hash32.fromHex(genesisHash),
        new Slot(0),
        Collections.emptySortedMap());
  }
}
