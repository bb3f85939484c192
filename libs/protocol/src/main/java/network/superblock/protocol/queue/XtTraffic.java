package network.superblock.protocol.queue;

/** The state of the L1 registry's switch that halts all xTs. The names are part of the API. */
public enum XtTraffic {
  OPEN,
  HALTED,
  /** The halt switch has not been read yet, so no xT may start. */
  NOT_READ_YET
}
