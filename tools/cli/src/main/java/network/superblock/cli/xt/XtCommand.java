package network.superblock.cli.xt;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.CancellationSignature;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "xt",
    description = "Signs, submits, shows and follows cross-rollup transactions.",
    subcommands = SubmitCommand.class)
public final class XtCommand {

  @Command(name = "get", description = "Shows an xT's status and history.")
  void get(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") XtId xt,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    output.print(network.queue().call(client -> client.xts().get(xt)));
  }

  @Command(name = "watch", description = "Shows each change of an xT's status until the xT ends.")
  void watch(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") XtId xt,
      @Mixin WaitOption wait,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    var queue = network.queue();
    // The stored history needs no wait, so it is printed even with --wait=0s.
    var report = queue.call(client -> client.xts().get(xt));
    var past = requireNonNullElse(report.timeline(), List.<EventReport>of());
    past.forEach(output::item);
    if (report.hasEnded()) {
      return;
    }
    Consumer<EventReport> printNew =
        event -> {
          if (past.isEmpty() || event.id() > past.getLast().id()) {
            output.item(event);
          }
        };
    wait.follow(queue, xt, (client, limit) -> client.waitForEnd(xt, limit, printNew));
  }

  @Command(name = "cancel", description = "Cancels an xT with the key of one of its signers.")
  void cancel(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") XtId xt,
      @Option(
              names = "--key-file",
              required = true,
              paramLabel = "<file>",
              description = "the signer's key")
          Path keyFile,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws IOException {
    var key = KeyFiles.read(keyFile);
    var queue = network.queue();
    var binding = queue.call(client -> client.xts().get(xt)).bindingHash();
    var signed = new SignedCancellation(CancellationSignature.sign(binding, key).bytes());
    output.print(queue.callWithLongTimeout(client -> client.xts().cancel(xt, signed)));
  }

  @Command(name = "list", description = "Lists xTs, newest first.")
  void list(
      @Option(
              names = "--address",
              paramLabel = "<address>",
              description = "only those that this account has sent, or that call or pay it")
          @Nullable Address address,
      @Option(
              names = "--since",
              paramLabel = "<time>",
              description = "the earliest admission, such as 2027-01-31 or 2027-01-31T12:00:00Z")
          @Nullable Instant since,
      @Option(
              names = "--until",
              paramLabel = "<time>",
              description = "only those admitted before this time")
          @Nullable Instant until,
      @Mixin PageOptions page,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    page.print(
        network
            .queue()
            .call(it -> it.xts().between(since, until, address, page.limit(), page.cursor())),
        output);
  }
}
