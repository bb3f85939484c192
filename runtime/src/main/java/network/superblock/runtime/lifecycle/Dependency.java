package network.superblock.runtime.lifecycle;

/** An outside system that a service needs. One thread calls it, and may block. */
public interface Dependency {

  /** Returns the name in health reports and logs. */
  String name();

  /**
   * Makes it usable: creates topics, migrates a schema, reads a contract. Repeated until it
   * succeeds, so that half of it may have happened already.
   */
  void open() throws Exception;

  /** Whether it still answers. */
  void probe() throws Exception;
}
