package network.superblock.embedded.opstack;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.embedded.DataDirectory.LockedDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;

/** Builds op-geth's command line, and initializes its genesis before the first start. */
record OpGethCommand(
    OpConfig config,
    LockedDirectory directory,
    Port port,
    Port enginePort,
    Supplier<Optional<ClientPeer>> peer)
    implements ServerCommand {
  private static final String PROGRAM = OpClientProgram.OP_GETH.label();

  private static final List<String> OPTIONS =
      List.of(
          "--http",
          // op-batcher throttles the sequencer through the miner RPC namespace.
          "--http.api=eth,net,web3,debug,txpool,miner",
          "--ws",
          "--ws.api=eth,net,web3",
          "--syncmode=full",
          "--state.scheme=hash",
          "--gcmode=archive",
          // Rebuild payloads often: by default op-geth reads its mempool only once per block.
          "--miner.recommit=100ms",
          "--cache=128",
          "--history.logs.disable",
          "--cache.noprefetch",
          "--nodiscover",
          "--nat=none",
          "--ipcdisable",
          "--verbosity=2");

  @Override
  public List<String> prepare() throws IOException {
    var program = OpPrograms.ofThisProcess().path(PROGRAM);
    var data = "--datadir=" + directory.resolve("data");
    if (!Files.exists(directory.resolve("initialized"))) {
      var log = Redirect.appendTo(directory.resolve(PROGRAM + ".log").toFile());
      var init = List.of(program, data, "init", "--state.scheme=hash", config.genesis().toString());
      var process = new ProcessBuilder(init).redirectErrorStream(true).redirectOutput(log).start();
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException("it refused the genesis:\n" + directory.tail(PROGRAM + ".log"));
      }
      Files.createFile(directory.resolve("initialized"));
    }
    var line = new ArrayList<>(List.of(program, data));
    line.addAll(OPTIONS);
    line.addAll(peerFlags());
    if (config.options().hasInterop) {
      // Keep op-geth from resubmitting local transactions to its mempool. They may carry an interop
      // message that a reorg has invalidated, and this chain has no filter to reject it.
      line.add("--txpool.nolocals");
    }
    Collections.addAll(
        line,
        "--networkid=" + config.options().chainId,
        "--http.port=" + port.number(),
        "--ws.port=" + port.number(),
        "--authrpc.port=" + enginePort.number(),
        "--authrpc.jwtsecret=" + config.jwtSecret());
    return line;
  }

  private List<String> peerFlags() throws IOException {
    if (peer.get().isEmpty()) {
      return List.of(
          "--config=" + config.gethSettings(), "--rollup.disabletxpoolgossip", "--maxpeers=0");
    }
    var own = peer.get().get();
    var others = own.others().stream().map("\"%s\""::formatted).collect(joining(", "));
    var settings =
        Files.writeString(
            directory.resolve("peers.toml"),
            "[Node.P2P]\nListenAddr = \"%s\"\nStaticNodes = [%s]\n"
                .formatted(own.port().address(), others));
    return List.of("--config=" + settings, "--nodekeyhex=" + own.key().exportHex());
  }
}
