package network.superblock.embedded.kafka;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;

/**
 * Options for starting a Kafka broker.
 *
 * @param settings override the broker's properties
 * @param formatArguments go to Kafka's storage tool when the directory is new
 */
public record KafkaOptions(
    DataDirectory data, Port port, Map<String, String> settings, List<String> formatArguments) {
  public static KafkaOptions temporary() {
    return new KafkaOptions(DataDirectory.temporary(), Port.FREE, Map.of(), List.of());
  }

  public static KafkaOptions keptIn(Path directory) {
    return new KafkaOptions(DataDirectory.kept(directory), Port.FREE, Map.of(), List.of());
  }

  public KafkaOptions on(Port other) {
    return new KafkaOptions(data, other, settings, formatArguments);
  }

  public KafkaOptions with(Map<String, String> others) {
    return new KafkaOptions(data, port, others, formatArguments);
  }
}
