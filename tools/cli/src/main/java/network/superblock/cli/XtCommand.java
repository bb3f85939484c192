package network.superblock.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.binding.WithdrawalSignature;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

@Command(name = "xt", description = "Submits, shows and follows cross-chain transactions.")
final class XtCommand {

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
    try {
      var bytes = file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
      output.print(network.queue().post(PATH, JsonMapper.shared().readTree(bytes)));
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
