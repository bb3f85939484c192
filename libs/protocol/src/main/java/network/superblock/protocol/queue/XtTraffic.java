package network.superblock.protocol.queue;

/** The state of the L1 registry's switch that halts all xTs. The names are part of the API. */
public enum XtTraffic {
  OPEN,
  HALTED,
  /** The publisher has not yet read from L1 whether xTs are halted, so no xT may start. */
  NOT_READ_YET
}
