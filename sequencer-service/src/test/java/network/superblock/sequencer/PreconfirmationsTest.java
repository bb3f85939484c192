package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SignerRecovery;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.wire.Role;
import network.superblock.wire.Sender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each accepted block is promised once, on the promise of its parent. */
@Timeout(300)
class PreconfirmationsTest {

  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  @Test
  void promisesAcceptedBlocks() {
    var gateway = new Sender.Publisher(Role.P2P_GATEWAY, "test");
    try (var rollup = TestRollup.onAnvil(71_031);
        var _ = network.sequencer(rollup);
        var reader = new PreconfirmationReader(network.topicsOf(gateway))) {
      publisher.open(rollup);
      var made = reader.commitments(rollup.chain(), 3);
      var parent = rollup.anchor().hash();
      for (var i = 0; i < 3; i++) {
        var promised = made.get(i).preconfirmation();
        var block = publisher.acceptedOf(rollup).get(i).head();
        assertThat(promised.blockNumber().saturated()).isEqualTo(block.number().value());
        assertThat(promised.timestamp().saturated()).isEqualTo(block.timestamp().getEpochSecond());
        assertThat(promised.parentPreconfirmationHash()).isEqualTo(parent);
        assertThat(made.get(i).commitment().slasherAddress()).isEqualTo(TestNetwork.SLASHER);
        assertThat(new CommitmentSignatures(SigningDomain.DEFAULT).recover(made.get(i)))
            .isInstanceOfSatisfying(
                SignerRecovery.Signed.class,
                signed ->
                    assertThat(signed.signer()).isEqualTo(TestNetwork.signerOf(rollup.chain())));
        reader.awaitList(promised.rawTxListHash());
        parent = promised.hash();
      }

      // This verdict shows that readers have dropped records of the rollup.
      publisher.tell(
          List.of(
              new BlockVerdict.Rejected(
                  rollup.chain(), rollup.client().head().ref(), "wrong_parent", "")));
      reader.awaitAgain(made.getLast());
    }
  }
}
