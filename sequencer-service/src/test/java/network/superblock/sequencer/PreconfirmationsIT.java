package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SignerRecovery;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.service.kafka.TopicClients;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each accepted block is promised once, on the promise of its parent. */
@Timeout(300)
@Tag("acceptance")
class PreconfirmationsIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final ScriptedPublisher publisher = ScriptedPublisher.start(network);

  @Test
  void promisesEachAcceptedBlockOnceAlsoAfterARestart() {
    var gateway = new Sender.Publisher(Role.P2P_GATEWAY, "test");
    try (var rollup = TestRollup.onAnvil(71_031, network.clock());
        var reader = new PreconfirmationReader(network.beanOf(gateway, TopicClients.class))) {
      try (var sequencer = RunningSequencer.start(network, rollup)) {
        publisher.open(rollup);
        sequencer.awaitInSync();
        sequencer.makeBlocks(network.clock(), 3);
        var made = reader.commitments(rollup.chain(), 3);
        assertOneForEachBlock(made, rollup, reader);

        // This verdict shows that readers have dropped records of the rollup.
        publisher.tell(
            List.of(
                new BlockVerdict.Rejected(
                    rollup.chain(), rollup.client().head().ref(), "wrong_parent", "")));
        sequencer.makeBlocks(network.clock(), 1);
        reader.awaitAgain(made.getLast());
        assertThat(reader.commitments(rollup.chain(), 4)).hasSize(4);
      }

      // With another slasher, a second promise for a number would differ from the first.
      var slasher = Address.fromHex("5b".repeat(20));
      try (var sequencer =
          RunningSequencer.start(
              network, rollup, Map.of("superblock.sequencer.preconfirmation.slasher", slasher))) {
        sequencer.awaitInSync();
        sequencer.makeBlocks(network.clock(), 2);
        var made = reader.commitments(rollup.chain(), 6);
        assertOneForEachBlock(made, rollup, reader);
        var first = RunningSequencer.SLASHER;
        assertThat(made)
            .extracting(each -> each.commitment().slasherAddress())
            .containsExactly(first, first, first, first, slasher, slasher);
      }
    }
  }

  private void assertOneForEachBlock(
      List<SignedCommitment> made, TestRollup rollup, PreconfirmationReader reader) {
    var sequencer = TestNetwork.keyOf(new Sender.Sequencer(rollup.chain())).address();
    var parent = rollup.anchor().hash();
    for (var i = 0; i < made.size(); i++) {
      var promised = made.get(i).preconfirmation();
      var block = publisher.acceptedOf(rollup).get(i).head();
      assertThat(promised.blockNumber().saturated()).isEqualTo(block.number().value());
      assertThat(promised.timestamp().saturated()).isEqualTo(block.timestamp().getEpochSecond());
      assertThat(promised.parentPreconfirmationHash()).isEqualTo(parent);
      assertThat(new CommitmentSignatures(SigningDomain.DEFAULT).recover(made.get(i)))
          .isInstanceOfSatisfying(
              SignerRecovery.Signed.class,
              signed -> assertThat(signed.signer()).isEqualTo(sequencer));
      reader.awaitList(promised.rawTxListHash());
      parent = promised.hash();
    }
  }
}
