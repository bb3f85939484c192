package network.superblock.gateway.http;

import network.superblock.api.gateway.CommitmentView;
import network.superblock.ethereum.Bytes;
import network.superblock.preconfirmation.storage.KnownCommitment;

/** Converts stored preconfirmation commitments into REST API responses. */
final class CommitmentViews {

  private CommitmentViews() {}

  static CommitmentView of(KnownCommitment known) {
    var promised = known.preconfirmation();
    return new CommitmentView(
        known.hash(),
        promised.blockNumber().value(),
        promised.timestamp().value(),
        promised.submissionWindowEnd().value(),
        promised.eop(),
        promised.rawTxListHash(),
        promised.parentPreconfirmationHash(),
        known.signer(),
        Bytes.of(known.signed().encode().toByteArray()).toString());
  }
}
