package network.superblock.embedded.ethereum;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;

/** Builds geth's command line and writes its genesis. */
record GethCommand(
    Path program,
    GethOptions options,
    DataDirectory.LockedDirectory directory,
    Port port,
    Port enginePort)
    implements ServerCommand {
  /** Geth's flags except paths, ports and chain id. docs/rollups/sequencer.md explains each. */
  static final List<String> OPTIONS =
      List.of(
          "--http",
          "--http.api=eth,net,web3,debug,txpool,testing",
          "--ws",
          "--ws.api=eth,net,web3",
          "--rpc.http-body-limit=32",
          "--syncmode=full",
          "--state.scheme=hash",
          "--gcmode=archive",
          "--miner.gaslimit=" + Genesis.GAS_LIMIT,
          "--miner.gasprice=1",
          "--miner.recommit=200ms",
          "--blobpool.datacap=1",
          "--history.logs.disable",
          "--cache.noprefetch",
          "--nodiscover",
          "--maxpeers=0",
          "--nat=none",
          "--port=0",
          "--ipcdisable",
          "--verbosity=2");

  @Override
  public List<String> prepare() throws IOException {
    var data = "--datadir=" + directory.resolve("data");
    if (!Files.exists(directory.resolve("genesis.json"))) {
      initialize(data);
    }
    var line = new ArrayList<>(List.of(program.toString(), data));
    line.addAll(OPTIONS);
    line.addAll(options.overrides());
    Collections.addAll(
        line,
        "--networkid=" + options.genesis().chainId(),
        "--http.port=" + port.number(),
        "--ws.port=" + port.number(),
        "--authrpc.port=" + enginePort.number(),
        "--authrpc.jwtsecret=" + jwtSecret());
    return line;
  }

  Path jwtSecret() {
    return directory.resolve("jwt.hex");
  }

  private void initialize(String data) throws IOException {
    var secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    Files.writeString(jwtSecret(), HexFormat.of().formatHex(secret));
    var created = Files.getLastModifiedTime(jwtSecret()).toInstant();
    var draft = directory.resolve("genesis-next.json");
    Files.writeString(draft, GethGenesis.json(options, created));
    run(data, "init", "--state.scheme=hash", draft.toString());
    // Rename to genesis.json last, so that the next start repeats an interrupted init.
    Files.move(draft, directory.resolve("genesis.json"));
  }

  private void run(String... arguments) throws IOException {
    var line = new ArrayList<>(List.of(arguments));
    line.addFirst(program.toString());
    var log = Redirect.appendTo(directory.resolve("geth.log").toFile());
    var process = new ProcessBuilder(line).redirectOutput(log).redirectErrorStream(true).start();
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(String.join(" ", line) + " failed:\n" + directory.tail("geth.log"));
    }
  }
}
