package network.superblock.xtqueue;

import network.superblock.protocol.queue.XtTraffic;

/** The emergency flag in the L1 registry that halts all xTs. */
public interface XtHaltSwitch {

  /** Returns whether the L1 registry has halted all xTs, as of the last poll. */
  XtTraffic traffic();
}
