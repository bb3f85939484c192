package network.superblock.service.lifecycle;

/** An external system that a service needs, such as Kafka. Its methods may block. */
public interface Dependency {

  String name();

  /**
   * Initializes an external system: creates topics, migrates a schema or reads a contract. It is
   * retried until it succeeds, so it must be idempotent.
   */
  void open() throws Exception;

  /** Throws if the external system, such as Kafka or Postgres, does not respond. */
  void probe() throws Exception;
}
