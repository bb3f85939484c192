package network.superblock.cli.xt;

import java.time.Duration;
import java.util.function.BiFunction;
import network.superblock.api.xt.XtReport;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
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
      converter = Waiting.Limit.class,
      description = "follow the xT at most this long (no limit)")
  private Duration limit = SuperblockClient.NO_TIMEOUT;

  /** Waits for an xT's status through the SDK, up to the timeout given on the command line. */
  XtReport follow(
      NamedService queue, XtId xt, BiFunction<SuperblockClient, Duration, XtReport> wait) {
    try {
      return queue.callWithLongTimeout(client -> wait.apply(client, limit));
    } catch (XtException.TimedOut e) {
      var advice =
          "%s. It may still commit, so do not sign it again. Resume with 'superblock xt watch %s'"
              .formatted(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""), xt);
      // The exit code distinguishes an outage from a slow xT.
      throw responds(queue, xt) ? new RefusedException(advice) : new UnreachableException(advice);
    }
  }

  private static boolean responds(NamedService queue, XtId xt) {
    try {
      var _ = queue.call(client -> client.xts().get(xt));
      return true;
    } catch (RefusedException _) {
      // The queue does not know an xT whose submission was lost.
      return true;
    } catch (UnreachableException _) {
      return false;
    }
  }
}
