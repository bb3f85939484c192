package network.superblock.sequencer.partners;

import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.envelope.VoteSignatures;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.termination.PartnerStatement;
import org.springframework.stereotype.Component;

/** Signs what the sequencer says to its partners. Thread-safe. */
@Component
final class StatementSigner {

  private final VoteSignatures signatures;
  private final Signer signer;

  /** A call and its response repeat every 100 ms, and a remote signer must not pay for each. */
  private volatile Optional<PartnerStatement> last = Optional.empty();

  StatementSigner(NetworkId network, Signer signer) {
    this.signatures = new VoteSignatures(network);
    this.signer = signer;
  }

  /** Signs a statement. With a remote signer, this blocks and throws if there is no response. */
  PartnerStatement signed(PartnerStatement word) {
    var signed =
        last.filter(it -> it.signed(Bytes.EMPTY).equals(word))
            .orElseGet(() -> word.signed(signatures.sign(word.statement(), signer.current())));
    last = Optional.of(signed);
    return signed;
  }
}
