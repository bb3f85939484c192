package network.superblock.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import network.superblock.cli.replay.LogFile;
import network.superblock.cli.replay.LogLine;
import network.superblock.cli.replay.Replay;
import network.superblock.cli.replay.SlotTopic;
import network.superblock.cli.replay.Told;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Folds the slot topic of a network again and prints what it decided. */
@Command(
    name = "replay",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Replays the slot topic and prints each decision with the state after it.")
final class ReplayCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;
  @Mixin private KafkaOption kafka = new KafkaOption();
  @Mixin private JsonOption json = new JsonOption();
  @ArgGroup private Saved saved = new Saved();

  private static final class Saved {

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
    if (spec == null) throw new IllegalStateException("not run by a command line");
    var out = spec.commandLine().getOut();
    var replay = new Replay();
    try {
      read(line -> tell(replay, line, out));
    } finally {
      out.flush();
    }
    out.println(end(replay));
    return Exit.OK;
  }

  private void read(LogFile.Reader reader) throws IOException {
    var file = saved.from != null ? saved.from : saved.save;
    if (file == null) {
      SlotTopic.read(kafka.broker(), reader);
      return;
    }
    // What contradicts itself is wanted whole.
    if (saved.save != null) LogFile.write(file, writer -> SlotTopic.read(kafka.broker(), writer));
    LogFile.read(file, reader);
  }

  private void tell(Replay replay, LogLine line, PrintWriter out) {
    try {
      replay.tell(line).map(this::shown).ifPresent(out::println);
    } catch (IllegalStateException e) {
      throw new RefusedException(
          "the log contradicts itself at offset %d: %s".formatted(line.offset(), e.getMessage()));
    }
  }

  private String shown(Told told) {
    return json.wanted() ? told.json().toString() : told.line();
  }

  private String end(Replay replay) {
    return json.wanted()
        ? JsonMapper.shared()
            .createObjectNode()
            .put("records", replay.records())
            .put("state", replay.state())
            .toString()
        : "%d records, then %s".formatted(replay.records(), replay.state());
  }
}
