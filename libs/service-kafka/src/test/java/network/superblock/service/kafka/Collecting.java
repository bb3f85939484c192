package network.superblock.service.kafka;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.messages.log.ReceivedRecord;

/** Keeps what it receives. */
final class Collecting implements Receiver {

  final List<ReceivedRecord> all = new CopyOnWriteArrayList<>();

  @Override
  public void receive(List<ReceivedRecord> records) {
    all.addAll(records);
  }

  List<ReceivedRecord> awaitSize(int size) {
    await().atMost(TIMEOUT).until(() -> all.size() >= size);
    return all;
  }
}
