package network.superblock.cli.kafka;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores records that Kafka has lost from the slot topic, using the block store's backup. */
@Command(
    name = "restore-log",
    description = {
      "Restores records of the slot topic that Kafka has lost.",
      "It reads the copy in block-store-service. The publisher then continues by itself."
    })
public final class RestoreLogCommand implements Callable<Integer> {

  @Option(
      names = "--rebuild",
      description = {
        "recreate the topic from the whole copy;",
        "use this if a service wrote to the topic after the loss"
      })
  private boolean rebuild;

  @Mixin private KafkaOption kafka = new KafkaOption();
  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException {
    var store = network.service("block-store-service");
    var lost = LostRecords.of(kafka.broker(), store).orElse(null);
    if (lost != null) {
      output.println("sbcp.slot has lost offsets " + lost.from() + " to " + (lost.next() - 1));
    }
    LongConsumer progress = next -> output.println("restored up to offset " + (next - 1));
    if (rebuild) {
      LostRecords.rebuild(kafka.broker(), store, progress);
    } else if (lost != null) {
      lost.restore(kafka.broker(), store, progress);
    } else {
      output.println("sbcp.slot has lost nothing");
    }
    output.println("If slot-service still logs a loss in a minute, restart all its replicas.");
    return Exit.OK;
  }
}
