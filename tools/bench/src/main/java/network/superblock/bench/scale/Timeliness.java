package network.superblock.bench.scale;

import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.bench.report.Latencies;

/** Collects how promptly the publisher acts during one measurement. Safe for many threads. */
final class Timeliness {

  /** Runs from sending a block until reading that it is accepted. */
  final Latencies verdicts = new Latencies();

  /** Runs from a slot's cutover until reading its seal. */
  final Latencies seals = new Latencies();

  /** Runs from a slot's cutover until reading that it is closed. */
  final Latencies closings = new Latencies();

  final AtomicInteger acceptedBlocks = new AtomicInteger();
  final AtomicInteger committedXts = new AtomicInteger();
}
