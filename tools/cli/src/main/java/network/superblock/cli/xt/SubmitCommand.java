package network.superblock.cli.xt;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.client.XtSigner;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Submits a signed xT, or signs unsigned calls first, and waits for inclusion. */
@Command(
    name = "submit",
    description = {
      "Submits an xT from a JSON file, and waits for its blocks.",
      "With --key-file, the file holds unsigned calls, which it prepares and signs first."
    })
final class SubmitCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "<file>",
      defaultValue = "-",
      description = "the signed xT or the calls, or - for standard input (-)")
  private String file = "-";

  @Option(
      names = "--key-file",
      paramLabel = "<file>",
      description = "a sender's key; repeat it for each sender")
  private List<Path> keyFiles = new ArrayList<>();

  // The mailbox address has no default. If it defaulted to the devnet's address, a hostile network
  // could deploy its own contract there, and the user would sign calls to it.
  @Option(
      names = "--mailbox",
      paramLabel = "<address>",
      defaultValue = "${env:SUPERBLOCK_MAILBOX}",
      description = "the network's mailbox, needed to sign; or set SUPERBLOCK_MAILBOX")
  private @Nullable Address mailbox;

  @Option(
      names = "--allow-unsafe-alone",
      description = "also sign transactions that could run without the rest of the xT")
  private boolean allowsUnsafeAlone;

  @Mixin private MaxFeeOption maxFee = new MaxFeeOption();

  @Option(names = "--print", description = "only print the signed xT")
  private boolean print;

  @Mixin private WaitOption wait = new WaitOption();
  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();
  @Spec private CommandSpec spec = CommandSpec.create();

  private record Included(XtId xtId, StatusName status, @Nullable List<XtReport.XtBlock> blocks) {}

  @Override
  public Integer call() throws IOException {
    var queue = network.queue();
    var xt = keyFiles.isEmpty() ? signedInFile() : signCalls(queue);
    if (print) {
      output.println(ApiJson.MAPPER.writeValueAsString(XtSubmission.of(xt)));
      return Exit.OK;
    }
    // The ID comes first, so that the user has it after any error and after Ctrl-C.
    output.note("Sending xT " + xt.id());
    var report = wait.follow(queue, xt.id(), (client, limit) -> include(client, xt, limit));
    output.print(new Included(report.xtId(), report.status(), report.blocks()));
    return Exit.OK;
  }

  private XtReport include(SuperblockClient client, XtRequest xt, Duration limit) {
    var isFirst = new AtomicBoolean(true);
    Consumer<EventReport> announce =
        event -> {
          if (isFirst.getAndSet(false)) {
            output.note("Submitted xT " + event.xtId());
          }
        };
    var progress = announce.andThen(new XtProgress(output::note));
    var id = client.submitAndWait(xt, StatusName.INCLUDED, limit, progress).xtId();
    try {
      return client.xts().get(id);
    } catch (ApiException _) {
      // The xT has run, so an outage must not fail the command. A wait outlasts the outage.
      return client.waitFor(id, StatusName.INCLUDED, limit);
    }
  }

  private XtRequest signedInFile() throws IOException {
    var legs = XtFiles.signed(file).transactions().stream();
    try {
      return new XtRequest(
          legs.map(leg -> new TransactionRequest(leg.chainId(), leg.rawTransactions())).toList());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(file + " holds no valid xT: " + e.getMessage());
    }
  }

  private XtRequest signCalls(NamedService queue) throws IOException {
    var keys = new ArrayList<SigningKey>();
    for (var keyFile : keyFiles) {
      keys.add(KeyFiles.read(keyFile));
    }
    var calls = XtFiles.calls(file, keys.stream().map(SigningKey::address).distinct().toList());
    var signer = signer(keys, () -> queue.clockOf(calls.legs().getFirst().chainId()).instant());
    return sign(
        signer,
        calls,
        queue.callWithLongTimeout(client -> client.withBackOff(() -> client.xts().prepare(calls))));
  }

  private XtSigner signer(List<SigningKey> keys, InstantSource clock) {
    if (mailbox == null) {
      throw new ParameterException(
          spec.commandLine(),
          "give the network's mailbox with --mailbox or SUPERBLOCK_MAILBOX. A devnet prints it at"
              + " its start, and any network's registry on L1 names it");
    }
    var signer = new XtSigner(mailbox, keys, clock).withMaxFee(maxFee.limit());
    return allowsUnsafeAlone ? signer.allowingUnsafeAlone() : signer;
  }

  private static XtRequest sign(XtSigner signer, UnsignedXt calls, PreparedXt prepared) {
    try {
      return signer.signUnique(calls, prepared);
    } catch (XtException.NotSigned e) {
      var remedy =
          switch (e.objection()) {
            case WRONG_RESPONSE -> "Check --url";
            case OTHER_MAILBOX -> "Check --url and --mailbox";
            case FAR_DEADLINE -> "Check the deadline in your file";
            case FEE_TOO_HIGH -> "--max-fee sets the limit";
            case UNSAFE_ALONE -> "If that does no harm, add --allow-unsafe-alone";
          };
      throw new RefusedException(e.getMessage() + ". " + remedy);
    }
  }
}
