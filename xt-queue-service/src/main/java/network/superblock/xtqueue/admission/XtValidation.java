package network.superblock.xtqueue.admission;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.XtRequest;

/** The result of checking a submission by itself, without looking at the queue. */
public sealed interface XtValidation permits XtValidation.Passed, AdmissionResult.Refused {

  /**
   * The submission is a well-formed xT that all its signers have signed as a whole.
   *
   * @param lowestTip the lowest that any of its transactions pays per gas, in wei
   * @param objection why the registry or the time keeps it out now; ignored if it is in the queue
   *     already
   */
  record Passed(
      XtRequest xt,
      XtId id,
      XtBinding binding,
      List<LegNonce> nonces,
      BigInteger lowestTip,
      Instant receivedAt,
      Optional<AdmissionResult.Refused> objection)
      implements XtValidation {

    public List<Address> signers() {
      return nonces.stream().map(LegNonce::signer).distinct().sorted().toList();
    }
  }

  /** The nonce that one transaction of an xT uses. */
  record LegNonce(ChainId chain, Address signer, long nonce) {}
}
