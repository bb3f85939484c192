package network.superblock.cli.kafka;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** Replays a network's slot topic and prints its decisions. */
@Command(
    name = "replay",
    description = "Replays the slot topic and prints each decision with the state after it.")
public final class ReplayCommand implements Callable<Integer> {

  @Mixin private KafkaOption kafka = new KafkaOption();
  @Mixin private Output output = new Output();
  @ArgGroup private ReplayFile saved = new ReplayFile();

  private static final class ReplayFile {

    @Option(
        names = "--from",
        paramLabel = "<file>",
        description = "read a file from --save instead of Kafka")
    private @Nullable Path from;

    @Option(
        names = "--save",
        paramLabel = "<file>",
        description = "save the topic to this file, then replay the file")
    private @Nullable Path save;
  }

  @Override
  public Integer call() throws IOException {
    var replay = new Replay();
    read(line -> print(replay, line));
    var end = JsonMapper.shared().createObjectNode().put("records", replay.records());
    if (output.isJson()) {
      output.println(end.put("state", replay.state()));
    } else {
      output.println(replay.records() + " records, then " + replay.state());
    }
    return Exit.OK;
  }

  private void read(LogFile.Reader reader) throws IOException {
    var file = saved.from != null ? saved.from : saved.save;
    if (file == null) {
      SlotTopic.read(kafka.broker(), reader);
      return;
    }
    // Save the whole slot topic before replaying it, so the file is complete even if the replay
    // fails.
    if (saved.save != null) {
      LogFile.write(file, writer -> SlotTopic.read(kafka.broker(), writer));
    }
    LogFile.read(file, reader);
  }

  private void print(Replay replay, LogLine line) {
    try {
      var shown =
          replay
              .applyAndDescribe(line)
              .map(record -> output.isJson() ? record.json() : record.line());
      shown.ifPresent(output::println);
    } catch (IllegalStateException e) {
      throw new RefusedException(
          "the log contradicts itself at offset %d: %s".formatted(line.offset(), e.getMessage()));
    }
  }
}
