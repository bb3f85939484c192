package network.superblock.simulator.ethereum;

/**
 * How much longer than usual a client on a starved machine takes to execute a block.
 *
 * @param perBlock milliseconds for any block
 * @param perLeg milliseconds for each leg in its top
 */
public record ExecutionTime(int perBlock, int perLeg) {

  public static final ExecutionTime USUAL = new ExecutionTime(0, 0);

  /** Returns the extra milliseconds for a block with so many legs. */
  public int millisFor(int legs) {
    return perBlock + perLeg * legs;
  }
}
