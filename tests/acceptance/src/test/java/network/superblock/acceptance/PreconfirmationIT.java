package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import network.superblock.api.gateway.CommitmentView;
import network.superblock.client.GatewayApi;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.testkit.ProblemAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/**
 * Sealed blocks are preconfirmed: each gateway has its own rollup's from Kafka, others' by gossip.
 */
@Timeout(450)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class PreconfirmationIT {

  private final TestDevnet network;

  PreconfirmationIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void bothGatewaysShowTheBlocksOfBothRollups() {
    for (var at : List.of(A, B)) {
      for (var chain : List.of(A, B)) {
        var gateway = network.gateway(at);
        Await.within(LIMIT)
            .untilAsserted(() ->
                assertThat(shows(gateway, chain))
                    .as("the gateway of %s shows %s: %s", at, chain, commitments(gateway, chain))
                    .isTrue());
      }
    }
  }

  /** Two blocks in a row: older ones are forgotten when L1 has decided them. */
  private boolean shows(GatewayApi gateway, ChainId chain) {
    var known = commitments(gateway, chain);
    return IntStream.range(1, known.size())
        .anyMatch(i -> areShown(gateway, chain, known.get(i - 1), known.get(i)));
  }

  private boolean areShown(
      GatewayApi gateway, ChainId chain, CommitmentView parent, CommitmentView child) {
    return child.parentPreconfirmationHash().equals(parent.hash())
        && Stream.of(parent, child)
            .allMatch(block -> isOf(chain, block) && hasTransactions(gateway, chain, block));
  }

  /**
   * Whether the node has the block, and the sequencer promised it for the slot of its timestamp.
   */
  private boolean isOf(ChainId chain, CommitmentView promise) {
    var block = blockOf(chain, promise);
    if (!block.isObject()) {
      return false;
    }
    var schedule = network.devnet().facts().schedule();
    var end = promise.submissionWindowEnd().longValueExact();
    var start = end - schedule.duration().toSeconds();
    return promise.timestamp().equals(RollupView.quantity(block.get("timestamp")))
        && promise.timestamp().longValueExact() > start
        && promise.timestamp().longValueExact() <= end
        && promise.signer().equals(DevKey.named("sequencer " + chain).address());
  }

  private boolean hasTransactions(GatewayApi gateway, ChainId chain, CommitmentView promise) {
    var list = ProblemAssertions.ifFound(() -> gateway.txList(chain, promise.rawTxListHash()));
    var expected =
        blockOf(chain, promise).get("transactions").valueStream().map(JsonNode::asString).toList();
    return list.isPresent() && hashesIn(list.get()).equals(expected);
  }

  private JsonNode blockOf(ChainId chain, CommitmentView promise) {
    return network.rollup(chain).block(promise.blockNumber().longValueExact());
  }

  private static List<String> hashesIn(byte[] compressed) {
    try (var zlib = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      var list = RlpDecoder.decode(Bytes.of(zlib.readAllBytes()), RlpLimits.BLOCK).asList();
      return list.items().stream().map(PreconfirmationIT::hashOf).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (MalformedRlpException e) {
      throw new AssertionError(e);
    }
  }

  private static String hashOf(RlpItem transaction) {
    var raw = transaction instanceof RlpString typed ? typed.value() : transaction.encoded();
    return RollupView.hashOf(raw).toString();
  }

  private static List<CommitmentView> commitments(GatewayApi gateway, ChainId chain) {
    return gateway.commitments(chain, 0, 200, null).items();
  }
}
