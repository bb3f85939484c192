package network.superblock.protocol.queue;

/** What the registry's halt switch shows. The names are part of the API. */
public enum XtTraffic {
  OPEN,
  HALTED,
  /** The switch may be set, so no xT starts. */
  NOT_READ_YET
}
