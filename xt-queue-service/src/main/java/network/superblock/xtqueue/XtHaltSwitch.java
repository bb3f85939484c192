package network.superblock.xtqueue;

import network.superblock.protocol.queue.XtTraffic;

/**
 * The registry's switch that halts all xTs. It has no default: a queue without a switch does not
 * start.
 */
public interface XtHaltSwitch {

  /** Returns the halt switch's state, as last read from the latest L1 block. */
  XtTraffic traffic();
}
