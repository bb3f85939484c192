package network.superblock.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import network.superblock.cli.replay.LostRecords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Puts back what Kafka has lost of the slot topic. */
@Command(
    name = "restore-log",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Restores records of the slot topic that Kafka has lost.",
      "It reads the copy in block-store-service. The publisher then continues by itself."
    })
final class RestoreLogCommand extends Shown implements Callable<Integer> {

  @Mixin private KafkaOption kafka = new KafkaOption();

  @Option(
      names = "--rebuild",
      description = {
        "recreate the topic from the copy of the last day;",
        "use this if a service wrote to the topic after the loss"
      })
  private boolean rebuild;

  @Override
  public Integer call() throws IOException {
    var broker = kafka.broker();
    var store = services().blockStore();
    var lost = LostRecords.of(broker, store);
    if (lost.isPresent())
      out()
          .printf(
              "sbcp.slot has lost offsets %d to %d%n", lost.get().from(), lost.get().next() - 1);
    else if (!rebuild) out().println("sbcp.slot has lost nothing");
    if (rebuild) LostRecords.rebuild(broker, store, this::tell);
    else if (lost.isPresent()) lost.get().putBack(broker, store, this::tell);
    return Exit.OK;
  }

  private void tell(long next) {
    out().printf("restored up to offset %d%n", next - 1);
    out().flush();
  }
}
