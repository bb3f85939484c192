package network.superblock.simulator.kafka;

import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.SlotRecord;

/** A record of the slot topic, with its writer as the envelope names it. */
public record Published(Leader writer, SlotRecord record) {}
