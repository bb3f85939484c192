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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each accepted block is promised once, on the promise of its parent. */
@Timeout(300)
class PreconfirmationsTest {

  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  @Test
  void promisesEachAcceptedBlockOnceAlsoAfterARestart() {
    var gateway = new Sender.Publisher(Role.P2P_GATEWAY, "test");
    try (var rollup = TestRollup.onAnvil(71_031);
        var reader = new PreconfirmationReader(network.topicsOf(gateway))) {
      try (var _ = network.sequencer(rollup)) {
        publisher.open(rollup);
        var made = reader.commitments(rollup.chain(), 3);
        assertOneForEachBlock(made, rollup, reader);
        assertThat(made)
            .extracting(each -> each.commitment().slasherAddress())
            .containsOnly(TestNetwork.SLASHER);

        // This verdict shows that readers have dropped records of the rollup.
        publisher.tell(
            List.of(
                new BlockVerdict.Rejected(
                    rollup.chain(), rollup.client().head().ref(), "wrong_parent", "")));
        reader.awaitAgain(made.getLast());
      }

      // With another slasher, a second promise for a number would differ from the first.
      var slasher = Address.fromHex("5b".repeat(20));
      var blocksBefore = (int) (rollup.height() - rollup.anchor().number().value());
      try (var _ =
          network.sequencer(
              rollup, Map.of("superblock.sequencer.preconfirmation.slasher", slasher))) {
        var made = reader.commitments(rollup.chain(), blocksBefore + 2);
        assertOneForEachBlock(made, rollup, reader);
        assertThat(made.getLast().commitment().slasherAddress()).isEqualTo(slasher);
      }
    }
  }

  private void assertOneForEachBlock(
      List<SignedCommitment> made, TestRollup rollup, PreconfirmationReader reader) {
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
              signed ->
                  assertThat(signed.signer()).isEqualTo(TestNetwork.signerOf(rollup.chain())));
      reader.awaitList(promised.rawTxListHash());
      parent = promised.hash();
    }
  }
}
