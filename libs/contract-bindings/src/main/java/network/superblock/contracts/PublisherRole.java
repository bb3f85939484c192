package network.superblock.contracts;

/** The shared services that sign Kafka records, numbered as in RollupRegistry.sol. */
public enum PublisherRole {
  SLOT_SERVICE(0),
  XT_QUEUE_SERVICE(1),
  BLOCK_STORE_SERVICE(2),
  SUPERBLOCK_SERVICE(3),
  P2P_GATEWAY(4);

  private final int number;

  PublisherRole(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  static PublisherRole of(long number) {
    for (var role : values()) {
      if (role.number == number) {
        return role;
      }
    }
    throw new AbiMismatchException("unknown publisher role: " + number);
  }
}
