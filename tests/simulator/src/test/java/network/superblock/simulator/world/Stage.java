package network.superblock.simulator.world;

import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.simulator.clock.VirtualClock;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.Transactions;
import network.superblock.simulator.kafka.Kafka;
import network.superblock.simulator.kafka.Topics;
import network.superblock.slot.domain.scheduling.SlotRules;

/**
 * What every part of the network finds around it.
 *
 * @param verified the rollups that have a verifying client
 */
record Stage(
    VirtualClock clock,
    Kafka kafka,
    Topics topics,
    SlotRules rules,
    Ledger genesis,
    List<ChainId> chains,
    SortedSet<ChainId> verified,
    Blocks blocks,
    Transactions transactions) {}
