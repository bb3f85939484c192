package network.superblock.service.kafka;

import static network.superblock.service.kafka.Messages.outgoing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
@Tag("acceptance")
class LogWriterIT {

  private static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a");

  @Test
  void leavesAPrefixWhenTheBrokerGoesAwayAndComesBack() throws Exception {
    try (var network = TestNetwork.startWithOwnBroker()) {
      var writer = log(network);
      writer.append(List.of(outgoing(1), outgoing(2))).get();
      network.stopBroker();
      var failed = writer.append(IntStream.range(3, 50).mapToObj(Messages::outgoing).toList());
      assertThatThrownBy(failed::get)
          .isInstanceOf(ExecutionException.class)
          .hasCauseInstanceOf(AppendFailedException.class);

      network.startBroker();
      assertThatThrownBy(() -> writer.append(outgoing(99)).get())
          .hasCauseInstanceOf(AppendFailedException.class);
      log(network).append(outgoing(100)).get();
      // It had two records' acknowledgements, and nothing may stand behind a gap.
      assertThat(network.read(Topic.XT))
          .extracting(ReceivedRecord::message)
          .containsExactly(Messages.xt(1), Messages.xt(2), Messages.xt(100));
    }
  }

  private static TopicWriter log(TestNetwork network) {
    var clients = network.beanOf(QUEUE, TopicClients.class);
    return network.closing(clients.logWriter("log", Duration.ofSeconds(10)));
  }
}
