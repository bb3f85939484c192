package network.superblock.simulator.kafka;

/** Who reads a partition. */
public interface Receiver<T> {

  void receive(long offset, T value);
}
