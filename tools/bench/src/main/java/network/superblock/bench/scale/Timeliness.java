package network.superblock.bench.scale;

import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.bench.report.Latencies;

/** The publisher's latencies and counters during one measurement. Thread-safe. */
final class Timeliness {

  /** The latency from sending a block to reading its Accepted verdict. */
  final Latencies verdicts = new Latencies();

  /** The time from a slot's cutoff for new xTs until its RequestSeal record is read from Kafka. */
  final Latencies seals = new Latencies();

  /** The time from a slot's cutoff for new xTs until its SlotClosed record is read from Kafka. */
  final Latencies closings = new Latencies();

  final AtomicInteger acceptedBlocks = new AtomicInteger();
  final AtomicInteger committedXts = new AtomicInteger();
}
