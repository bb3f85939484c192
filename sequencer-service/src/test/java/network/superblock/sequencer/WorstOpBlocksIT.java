package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * At the highest gas limit a rollup takes xTs, and its largest blocks and receipts can be read and
 * sent.
 */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("nightly")
class WorstOpBlocksIT {

  private static final long GAS_LIMIT = 160_000_000;

  @AutoClose
  private final TestRollup rollup =
      TestRollup.onOpStack(OpChainOptions.of(71_276).gasLimit(GAS_LIMIT));

  private final TestLegs legs = new TestLegs(rollup);

  @Test
  void aLegGetsItsVote() {
    assertThat(legs.trial(legs.sign(TestRollup.ALICE, legs.program()), List.of()))
        .isInstanceOf(SimulationResult.Succeeded.class);
  }

  @Test
  void zeroesOfCalldata() throws MalformedRlpException {
    var zeroes = Bytes.of(new byte[128_000]);
    var calls =
        LongStream.range(0, 122)
            .mapToObj(nonce ->
                Transaction.call(
                    nonce, 1_301_000, TestLegs.FEE, TestLegs.FEE, Address.ZERO, zeroes))
            .map(it -> SignedTransaction.sign(it, TestRollup.BOB, rollup.chain()).raw())
            .toList();

    assertThat(mine(calls).size()).isGreaterThan(15_600_000);
  }

  /**
   * The first logs set the bloom filter's bits of a {@code begin}, so the sequencer must read the
   * receipt.
   */
  @Test
  void oneReceiptOfEighteenMegabytes() throws MalformedRlpException {
    var code = new StringBuilder();
    for (var topic = 0; topic < 7_000; topic++) {
      code.append("61%04x5f5fa1".formatted(topic));
    }
    code.append("620200005fa0".repeat(142));

    var block =
        mine(
            List.of(
                rollup
                    .run(TestRollup.ALICE, Bytes.fromHex(code.toString()), GAS_LIMIT - 1_000_000)
                    .raw()));

    assertThat(block.evidence().mailboxSlots()).hasSize(1);
    assertThat(block.evidence().receipts()).isEmpty();
  }

  private L2Block mine(List<Bytes> transactions) throws MalformedRlpException {
    var payload =
        ((BuildResult.Built) rollup.client().build(rollup.opNode().plan(), transactions)).payload();
    rollup.opNode().seal(payload);

    var response = legs.builder.run(new ClientCommand.ReadBlock(payload.header().number()));

    assertThat(response).isInstanceOf(CommandResponse.BlockRead.class);
    var read = ((CommandResponse.BlockRead) response).block();
    var block =
        new L2Block(
            new Slot(1),
            rollup.chain(),
            read.ref().number(),
            read.ref().hash(),
            read.parentHash(),
            List.of(),
            read.rlp(),
            read.requests(),
            read.evidence());
    var sender = new Sender.Sequencer(rollup.chain());
    assertThat(block.size()).isLessThan(Topic.BLOCK.maxMessageBytes());
    assertThat(
            MessageCodec.decode(MessageCodec.encode(sender, block))
                .equals(new Decoding.Decoded(sender, block)))
        .isTrue();
    assertThat(EthereumBlock.decode(block.block()).header().gasUsed()).isGreaterThan(150_000_000);
    return block;
  }
}
