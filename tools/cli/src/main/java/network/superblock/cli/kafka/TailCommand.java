package network.superblock.cli.kafka;

import java.time.format.DateTimeParseException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Output;
import network.superblock.messages.MessageType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows a topic's records, one line each. */
@Command(
    name = "tail",
    description = "Prints a Kafka topic's records, one per line. It does not check signatures.")
public final class TailCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private KafkaOption kafka = new KafkaOption();
  @Mixin private Output output = new Output();

  @Parameters(
      paramLabel = "<topic>",
      description = "such as sbcp.slot, or slot for short; dead letters are in sbcp.slot.dlt")
  private String topic = "";

  @Option(
      names = "--from",
      paramLabel = "<where>",
      description = "beginning, end, an offset, or a time in ISO 8601 (${DEFAULT-VALUE})")
  private String from = "beginning";

  @Option(
      names = {"-f", "--follow"},
      description = "keep printing new records until Ctrl-C")
  private boolean follow;

  @Option(names = "--key", paramLabel = "<key>", description = "only records with this key")
  private @Nullable String key;

  @Option(
      names = "--type",
      paramLabel = "<type>",
      description = "only this kind of message, such as start_sc")
  private @Nullable String type;

  @Option(
      names = "--chain",
      paramLabel = "<chain id>",
      description = "only messages that name this chain")
  private @Nullable Long chain;

  @Option(names = "--slot", paramLabel = "<number>", description = "only messages of this slot")
  private @Nullable Long slot;

  @Option(names = "--limit", paramLabel = "<number>", description = "stop after this many records")
  private long limit = Long.MAX_VALUE;

  @Override
  public Integer call() {
    var types = Stream.of(MessageType.values()).map(MessageType::wireName).toList();
    if (type != null && !types.contains(type)) {
      throw wrong("--type " + type + ": choose one of " + String.join(", ", types));
    }
    var seek = seeking();
    try (var tail = new TopicTail(kafka.broker(), topic)) {
      seek.accept(tail);
      var shown = tail.records(follow).filter(this::isWanted).limit(Math.max(0, limit));
      shown.forEach(record -> output.println(output.isJson() ? record.json() : record.line()));
    }
    return Exit.OK;
  }

  private boolean isWanted(ShownRecord record) {
    return (key == null || record.key().equals(key))
        && (type == null || record.hasType(type))
        && (slot == null || record.names(slot.toString(), "slot"))
        && (chain == null || record.namesChain(chain.toString()));
  }

  private Consumer<TopicTail> seeking() {
    try {
      return TopicTail.seeking(from);
    } catch (DateTimeParseException _) {
      var advice = "write 'beginning', 'end', an offset, or a time such as 2026-01-31T12:00:00Z";
      throw wrong("--from " + from + ": " + advice);
    }
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
