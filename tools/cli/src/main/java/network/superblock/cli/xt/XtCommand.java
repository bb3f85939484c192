package network.superblock.cli.xt;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.LimitOption;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.ServiceClient;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.binding.WithdrawalSignature;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Command(name = "xt", description = "Signs, submits, shows and follows cross-chain transactions.")
public final class XtCommand {

  private static final String PATH = "/api/v1/xts";

  @Command(name = "submit", description = "Submits a signed xT from a JSON file.")
  void submit(
      @Parameters(
              paramLabel = "<file>",
              defaultValue = "-",
              description = "the file with the request, or - for standard input (-)")
          String file,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws IOException {
    output.print(network.queue().post(PATH, read(file)));
  }

  @Command(
      name = "send",
      description = "Prepares unsigned calls, signs them, submits the xT and waits for its blocks.")
  void send(
      @Parameters(
              paramLabel = "<file>",
              defaultValue = "-",
              description = "the file with the calls, or - for standard input (-)")
          String file,
      @Option(
              names = "--key-file",
              required = true,
              paramLabel = "<file>",
              description = "a sender's key; repeat it for each sender")
          List<Path> keyFiles,
      @Mixin MaxFeeOption maxFee,
      @Option(names = "--print", description = "only print the signed xT") boolean print,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws IOException, InterruptedException {
    var keys = new ArrayList<SigningKey>();
    for (var keyFile : keyFiles) {
      keys.add(KeyFiles.read(keyFile));
    }
    var signing = new XtSigning(read(file), keys);
    var prepared = prepare(network.queue(), signing);
    var xt = signing.sign(prepared, maxFee.limit(), ThisMachine.now());
    for (var place : prepared.path("unsafeAlone")) {
      output.note(
          "Transaction %s on chain %s does not use the mailbox, so it could also run alone."
              .formatted(place.path("index").asInt(0), place.path("chainId").asLong(0)));
    }
    if (print) {
      output.println(xt);
      return;
    }
    var id = network.queue().post(PATH, xt).required("xtId").asString();
    output.print(awaitBlocks(id, network, output));
  }

  private static JsonNode awaitBlocks(String xt, NetworkOption network, Output output)
      throws InterruptedException {
    output.note("Submitted xT " + xt);
    var progress = new XtProgress(network.queue(), xt, XtProgress.Stage.INCLUDED, output::note);
    while (true) {
      var report = progress.look();
      if (report.isPresent()) {
        return ((ObjectNode) report.get()).retain("xtId", "status", "blocks");
      }
      Thread.sleep(XtProgress.BETWEEN_LOOKS);
    }
  }

  /** Has the queue prepare the calls, and refuses an xT that would not commit. */
  public static JsonNode prepare(ServiceClient queue, XtSigning signing) {
    var prepared = queue.post(PATH + "/prepare", signing.request());
    if (!prepared.path("wouldCommit").asBoolean(false)) {
      throw new RefusedException(
          "the xT would not commit, so nothing was signed. " + XtProgress.why(prepared));
    }
    return prepared;
  }

  private static JsonNode read(String file) throws IOException {
    try {
      var bytes = file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
      return JsonMapper.shared().readTree(bytes);
    } catch (JacksonException e) {
      throw new RefusedException(file + " is not JSON: " + e.getOriginalMessage());
    } catch (NoSuchFileException _) {
      throw new RefusedException("there is no file " + file + ". Check the path");
    }
  }

  @Command(name = "get", description = "Shows an xT's status and history.")
  void get(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") String xt,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    output.print(network.queue().get(PATH + "/" + xt));
  }

  @Command(name = "watch", description = "Shows each change of an xT's status until the xT ends.")
  void watch(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") String xt,
      @Mixin NetworkOption network,
      @Mixin Output output)
      throws InterruptedException {
    var printed = 0;
    while (true) {
      var report = network.queue().get(PATH + "/" + xt);
      var timeline = report.path("timeline");
      while (printed < timeline.size()) {
        output.item(timeline.get(printed++));
      }
      if (report.path("final").asBoolean(false)) {
        return;
      }
      TimeUnit.MILLISECONDS.sleep(300);
    }
  }

  @Command(name = "withdraw", description = "Withdraws an xT with the key of one of its signers.")
  void withdraw(
      @Parameters(paramLabel = "<xT id>", description = "0x and 64 hex digits") String xt,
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
    var report = network.queue().get(PATH + "/" + xt);
    var binding = Hash32.fromHex(report.required("bindingHash").asString());
    var signature = WithdrawalSignature.sign(binding, key).bytes().toString();
    var body = JsonMapper.shared().createObjectNode().put("signature", signature);
    output.print(network.queue().post(PATH + "/" + xt + "/withdrawal", body));
  }

  @Command(name = "list", description = "Lists the newest xTs.")
  void list(@Mixin LimitOption limit, @Mixin NetworkOption network, @Mixin Output output) {
    output.print(network.queue().get(limit.path(PATH, null)));
  }
}
