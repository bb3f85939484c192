package network.superblock.cli.kafka;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import network.superblock.cli.command.RefusedException;
import network.superblock.messages.file.TextFile;
import network.superblock.messages.file.UnusableFileException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for Kafka's bootstrap servers and credentials. */
public final class KafkaOption {

  @Option(
      names = "--kafka",
      paramLabel = "<host:port>",
      defaultValue = "${env:SUPERBLOCK_KAFKA:-127.0.0.1:19092}",
      description = "Kafka's bootstrap servers; or set SUPERBLOCK_KAFKA (${DEFAULT-VALUE})")
  private String bootstrapServers = "";

  @Option(
      names = "--kafka-config",
      paramLabel = "<file>",
      defaultValue = "${env:SUPERBLOCK_KAFKA_CONFIG}",
      description = {
        "a file of Kafka client properties, such as security.protocol;",
        "or set SUPERBLOCK_KAFKA_CONFIG"
      })
  private @Nullable Path config;

  /** Returns the Kafka cluster that the options select. Throws if --kafka-config is unreadable. */
  public Broker broker() {
    return new Broker(bootstrapServers, config == null ? Map.of() : read(config));
  }

  public static Map<String, String> read(Path file) {
    var properties = new Properties();
    try (var in = new StringReader(TextFile.read(file))) {
      properties.load(in);
    } catch (UnusableFileException e) {
      throw new RefusedException("--kafka-config " + e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      throw new RefusedException(
          "--kafka-config "
              + file
              + " cannot be read. Name a file with lines such as security.protocol=SSL");
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toUnmodifiableMap(name -> name, properties::getProperty));
  }
}
