package network.superblock.cli.xt;

import java.time.Duration;
import java.util.function.BiFunction;
import network.superblock.api.xt.XtReport;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.Waiting;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.protocol.XtId;
import picocli.CommandLine.Option;

/** Limits how long a command follows an xT. The SDK outlasts an outage for that long. */
final class WaitOption {

  @Option(
      names = "--wait",
      paramLabel = "<time>",
      defaultValue = "1h",
      converter = Waiting.Limit.class,
      description = "follow the xT at most this long (1h)")
  private Duration limit = Duration.ZERO;

  /** Runs one of the SDK's waits with the limit. */
  XtReport follow(
      NamedService queue, XtId xt, BiFunction<SuperblockClient, Duration, XtReport> wait) {
    try {
      return queue.askPatiently(client -> wait.apply(client, limit));
    } catch (XtException.TimedOut e) {
      // A queue that is away has another exit code than an xT that is late.
      var _ = queue.ask(client -> client.xts().get(xt));
      throw e;
    }
  }
}
