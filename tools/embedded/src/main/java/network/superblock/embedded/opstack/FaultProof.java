package network.superblock.embedded.opstack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.Hash32;

/** Runs op-program natively to derive blocks from L1, execute them and validate an output root. */
public final class FaultProof {

  private final Path log;
  private final List<String> command;
  private final Hash32 outputRoot;

  FaultProof(OpConfig config, Geth client, OpNode node, long agreed, long claimed) {
    var start = node.call("optimism_outputAtBlock", "0x" + Long.toHexString(agreed));
    var end = node.call("optimism_outputAtBlock", "0x" + Long.toHexString(claimed));
    // op-node can derive a block before it reports the L1 block with that batch as its L1 head.
    var l1Head = new NodeClient(config.l1().rpc()).call("eth_getBlockByNumber", "latest", false);
    this.log = config.root().resolve("op-program.log");
    this.outputRoot = Hash32.fromHex(end.required("outputRoot").asString());
    this.command =
        List.of(
            OpPrograms.ofThisProcess().path("op-program"),
            "--l2.custom",
            "--rollup.config=" + config.rollup(),
            "--l2.genesis=" + config.genesis(),
            "--l1.chainconfig=" + config.l1Rules(),
            "--l1=" + config.l1().rpc(),
            // A dummy beacon URL: the batches are calldata, so op-program never fetches a blob.
            "--l1.beacon=" + config.l1().rpc(),
            "--l1.head=" + l1Head.required("hash").asString(),
            "--l2=" + client.node().rpc(),
            "--l2.head=" + start.at("/blockRef/hash").asString(),
            "--l2.outputroot=" + start.required("outputRoot").asString(),
            "--l2.blocknumber=" + claimed);
  }

  /** Returns the output root that op-node reports for the last block of this fault proof. */
  public Hash32 outputRoot() {
    return outputRoot;
  }

  /**
   * Returns true if op-program computes the claimed output root for the last block.
   *
   * @throws IOException if op-program fails without a result
   */
  public boolean accepts(Hash32 claim) throws IOException, InterruptedException {
    var line = Stream.concat(command.stream(), Stream.of("--l2.claim=" + claim)).toList();
    var program =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      var isValid = program.waitFor() == 0;
      if (!isValid && !Files.readString(log).contains("invalid claim")) {
        throw new IOException("op-program has failed; see " + log);
      }
      return isValid;
    } finally {
      program.destroyForcibly();
    }
  }
}
