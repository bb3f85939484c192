package network.superblock.xtqueue;

import network.superblock.protocol.queue.XtTraffic;

/**
 * The registry's switch that halts all xTs. It has no default: a queue without a switch does not
 * start.
 */
public interface XtHaltSwitch {

  /** Returns whether the L1 registry has halted all xTs, as of the last poll. */
  XtTraffic traffic();
}
