package network.superblock.embedded.opstack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.embedded.DataDirectory.LockedDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;

/** Builds op-reth's command line, using the same genesis file as op-geth. */
record OpRethCommand(
    OpConfig config,
    LockedDirectory directory,
    Port port,
    Port enginePort,
    Supplier<Optional<ClientPeer>> peer)
    implements ServerCommand {

  /** The recommended op-reth flags. docs/rollups/op-stack.md explains each. */
  private static final List<String> RECOMMENDED_FLAGS =
      List.of(
          "--http",
          "--http.api=eth,net,web3,debug,txpool,miner",
          "--rpc.eth-proof-window=10000",
          "--builder.interval=100ms",
          "--builder.deadline=2",
          "--engine.persistence-threshold=0",
          "--engine.memory-block-buffer-target=0");

  /** Flags for running several clients on one small machine. */
  private static final List<String> FOR_ONE_MACHINE =
      List.of(
          // Grow op-reth's database file in small steps, or it starts with a size of 4 GiB.
          "--db.growth-step=64MB",
          "--engine.cross-block-cache-size=64",
          "--engine.legacy-state-root",
          "--engine.disable-prewarming",
          "--addr=127.0.0.1",
          "--disable-discovery",
          "--nat=none",
          "--ipcdisable",
          "--log.file.max-files=0",
          "--color=never",
          "-vv");

  /** Rewinds a stopped op-reth to a block. A running op-reth ignores {@code debug_setHead}. */
  static void unwind(OpConfig config, Path directory, long number) throws IOException {
    var log = directory.resolve("unwind.log");
    var process =
        new ProcessBuilder(
                OpPrograms.ofThisProcess().opReth(),
                "stage",
                "unwind",
                "--chain=" + config.genesis(),
                "--datadir=" + directory.resolve("data"),
                "--db.growth-step=64MB",
                "--log.file.max-files=0",
                "to-block",
                Long.toString(number))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("op-reth does not unwind:\n" + Files.readString(log));
    }
  }

  @Override
  public List<String> prepare() {
    var line = new ArrayList<>(List.of(OpPrograms.ofThisProcess().opReth(), "node"));
    line.addAll(RECOMMENDED_FLAGS);
    line.addAll(FOR_ONE_MACHINE);
    line.addAll(
        peer.get()
            .map(OpRethCommand::peerFlags)
            .orElse(List.of("--rollup.disable-tx-pool-gossip", "--port=0")));
    Collections.addAll(
        line,
        "--chain=" + config.genesis(),
        "--datadir=" + directory.resolve("data"),
        "--http.port=" + port.number(),
        "--authrpc.port=" + enginePort.number(),
        "--authrpc.jwtsecret=" + config.jwtSecret());
    return line;
  }

  private static List<String> peerFlags(ClientPeer own) {
    return List.of(
        "--port=" + own.port().number(),
        "--p2p-secret-key-hex=" + own.key().exportHex(),
        "--trusted-peers=" + String.join(",", own.others()));
  }
}
