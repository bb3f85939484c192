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

/** The option for how long a command waits for an xT, retrying during outages. */
final class WaitOption {

  @Option(
      names = "--wait",
      paramLabel = "<time>",
      defaultValue = "1h",
      converter = Waiting.Limit.class,
      description = "follow the xT at most this long (1h)")
  private Duration limit = Duration.ZERO;

  /** Waits for an xT's status through the SDK, up to the timeout given on the command line. */
  XtReport follow(
      NamedService queue, XtId xt, BiFunction<SuperblockClient, Duration, XtReport> wait) {
    try {
      return queue.callWithLongTimeout(client -> wait.apply(client, limit));
    } catch (XtException.TimedOut e) {
      // After a timeout, check that the queue responds, so that the command's exit code
      // distinguishes an outage from a slow xT.
      var _ = queue.call(client -> client.xts().get(xt));
      throw e;
    }
  }
}
