package network.superblock.simulator.kafka;

/**
 * How good the lines between the processes and Kafka are.
 *
 * @param minDelay the shortest way in milliseconds
 * @param maxDelay the longest usual way in milliseconds
 * @param straggle how probably a record takes thirty times as long
 * @param repeat how probably a producer sends again what has arrived, so that it stands there twice
 * @param appendFailure how probably the publisher does not learn what became of a batch
 */
public record Weather(
    int minDelay, int maxDelay, double straggle, double repeat, double appendFailure) {

  public static final Weather CALM = new Weather(1, 4, 0, 0, 0);
}
