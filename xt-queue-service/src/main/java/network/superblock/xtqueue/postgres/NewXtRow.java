package network.superblock.xtqueue.postgres;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.domain.mempool.NonceUse;

/** The database row of a newly admitted xT, with its nonce, leg and transaction rows. */
record NewXtRow(
    XtId id,
    Hash32 binding,
    Bytes request,
    SortedSet<ChainId> chains,
    List<Address> signers,
    List<Address> owners,
    String caller,
    List<NonceRow> nonces,
    List<ChainRow> legs,
    List<TransactionRow> transactions,
    long rank,
    Instant queuedAt,
    Instant expiresAt,
    long gasLimits,
    long stake,
    @JsonUnwrapped ClearanceColumns clearance) {

  record NonceRow(
      ChainId chain,
      Address signer,
      long nonce,
      BigInteger tip,
      BigInteger feeCap,
      BigInteger gasCost) {

    static NonceRow of(NonceUse use) {
      return new NonceRow(
          use.account().chain(),
          use.account().signer(),
          use.nonce(),
          use.tip().amount(),
          use.feeCap().amount(),
          use.gasCost().amount());
    }
  }

  record ChainRow(ChainId chain, Address mailbox) {}

  static NewXtRow of(BatchAdmission.NewXt entering) {
    var request = entering.request();
    return new NewXtRow(
        entering.id(),
        request.binding().hash(),
        MessageCodec.encodeXtRequest(request.xt()),
        request.xt().chains(),
        request.signers(),
        entering.origin().ownersOf(request),
        entering.origin().caller().value(),
        request.nonces().stream().map(NonceRow::of).toList(),
        request.legs().stream().map(leg -> new ChainRow(leg.chain(), leg.mailbox())).toList(),
        request.legs().stream().flatMap(TransactionRow::of).toList(),
        entering.rank(),
        request.receivedAt(),
        request.binding().deadline(),
        LegBudget.gasLimitOf(request.xt()),
        entering.stake(),
        ClearanceColumns.of(entering.clearance()));
  }
}
