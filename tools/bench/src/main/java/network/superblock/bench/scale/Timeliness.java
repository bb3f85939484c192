package network.superblock.bench.scale;

import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.bench.report.Latencies;

/** The publisher's latencies and counters during one measurement. Thread-safe. */
final class Timeliness {

  /** The latency from sending a block to reading its Accepted verdict. */
  final Latencies verdicts = new Latencies();

  /** The latency from a slot's seal deadline to reading its RequestSeal record. */
  final Latencies seals = new Latencies();

  /** The latency from a slot's seal deadline to reading its SlotClosed record. */
  final Latencies closings = new Latencies();

  final AtomicInteger acceptedBlocks = new AtomicInteger();
  final AtomicInteger committedXts = new AtomicInteger();
}
