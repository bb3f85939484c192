package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.write;

import java.io.IOException;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Decision;

/** Converts pre-commits, their responses and the calls between partners to and from protobuf. */
public final class TerminationCodec {

  private TerminationCodec() {}

  public static Bytes encode(TerminationRequest request) {
    var out =
        RollupV1.TerminationRequest.newBuilder()
            .setPromise(toWire(request.promise()))
            .setStartSignature(write(request.startSignature()));
    return Bytes.of(out.build().toByteArray());
  }

  /**
   * Decodes a partner's call.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static TerminationRequest request(Bytes encoded) {
    try {
      var bytes = encoded.toArray();
      FieldCounter.require(bytes, RollupV1.TerminationRequest.getDescriptor());
      var in = RollupV1.TerminationRequest.parseFrom(bytes);
      return new TerminationRequest(
          fromWire(in.getPromise()), InstanceCodec.signature(in.getStartSignature()));
    } catch (IOException e) {
      throw new IllegalArgumentException("not protobuf: " + e.getMessage(), e);
    }
  }

  public static Bytes encode(TerminationResponse response) {
    var out = RollupV1.TerminationResponse.newBuilder();
    switch (response) {
      case TerminationResponse.Commit(var word, var record) ->
          out.setWord(toWire(word)).setPreCommit(toWire(record));
      case TerminationResponse.Abort(var word) -> out.setWord(toWire(word));
      case TerminationResponse.Unknown _ -> {}
    }
    return Bytes.of(out.build().toByteArray());
  }

  /**
   * Decodes a partner's response.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static TerminationResponse response(Bytes encoded) {
    try {
      var bytes = encoded.toArray();
      FieldCounter.require(bytes, RollupV1.TerminationResponse.getDescriptor());
      var in = RollupV1.TerminationResponse.parseFrom(bytes);
      if (!in.hasWord()) {
        return new TerminationResponse.Unknown();
      }
      return in.hasPreCommit()
          ? new TerminationResponse.Commit(fromWire(in.getWord()), fromWire(in.getPreCommit()))
          : new TerminationResponse.Abort(fromWire(in.getWord()));
    } catch (IOException e) {
      throw new IllegalArgumentException("not protobuf: " + e.getMessage(), e);
    }
  }

  static RollupV1.PreCommit toWire(PreCommit record) {
    return RollupV1.PreCommit.newBuilder()
        .setDecision(InstanceCodec.toWire(record.asDecided()))
        .setSignature(write(record.signature()))
        .build();
  }

  static PreCommit fromWire(RollupV1.PreCommit in) {
    require(in.getDecision().getDecision(), "decision", "is no commit");
    var decided = InstanceCodec.fromWire(in.getDecision());
    return new PreCommit(
        decided.instance(),
        decided.xts(),
        (Decision.Commit) decided.decision(),
        InstanceCodec.signature(in.getSignature()));
  }

  static RollupV1.PreCommitResponse toWire(PreCommitResponse response) {
    var out =
        RollupV1.PreCommitResponse.newBuilder()
            .setInstance(write(response.instance()))
            .setChainId(write(response.from()));
    if (response instanceof PreCommitResponse.PreAbort(_, var promise)) {
      out.setPromise(toWire(promise));
    }
    return out.build();
  }

  static PreCommitResponse fromWire(RollupV1.PreCommitResponse in) {
    var instance = instance(in.getInstance());
    var from = chainId(in.getChainId(), "chain_id");
    if (!in.hasPromise()) {
      return new PreCommitResponse.Ack(instance, from);
    }
    var promise = fromWire(in.getPromise());
    require(promise.instance().equals(instance), "promise", "is for another instance");
    return new PreCommitResponse.PreAbort(from, promise);
  }

  static RollupV1.Vote.Termination toWire(TerminationRole role) {
    return switch (role) {
      case NONE -> RollupV1.Vote.Termination.TERMINATION_UNSPECIFIED;
      case RESPONDS -> RollupV1.Vote.Termination.RESPONDS;
      case CALLS -> RollupV1.Vote.Termination.CALLS;
    };
  }

  static TerminationRole fromWire(RollupV1.Vote.Termination in) {
    return switch (in) {
      case TERMINATION_UNSPECIFIED -> TerminationRole.NONE;
      case RESPONDS -> TerminationRole.RESPONDS;
      case CALLS -> TerminationRole.CALLS;
      case UNRECOGNIZED -> throw new IllegalArgumentException("termination is of no known kind");
    };
  }

  private static RollupV1.PartnerStatement toWire(PartnerStatement word) {
    var kind =
        switch (word.kind()) {
          case PROMISE -> RollupV1.PartnerStatement.Kind.PROMISE;
          case PRE_ABORT -> RollupV1.PartnerStatement.Kind.PRE_ABORT;
          case ABORTED -> RollupV1.PartnerStatement.Kind.ABORTED;
          case COMMITTED -> RollupV1.PartnerStatement.Kind.COMMITTED;
        };
    return RollupV1.PartnerStatement.newBuilder()
        .setKind(kind)
        .setInstance(write(word.instance()))
        .setBundleHash(write(word.bundle()))
        .setChainId(write(word.from()))
        .setSignature(write(word.signature()))
        .build();
  }

  private static PartnerStatement fromWire(RollupV1.PartnerStatement in) {
    var kind =
        switch (in.getKind()) {
          case PROMISE -> PartnerStatement.Kind.PROMISE;
          case PRE_ABORT -> PartnerStatement.Kind.PRE_ABORT;
          case ABORTED -> PartnerStatement.Kind.ABORTED;
          case COMMITTED -> PartnerStatement.Kind.COMMITTED;
          case KIND_UNSPECIFIED, UNRECOGNIZED ->
              throw new IllegalArgumentException("the statement is of no known kind");
        };
    return new PartnerStatement(
        kind,
        instance(in.getInstance()),
        hash(in.getBundleHash(), "bundle_hash"),
        chainId(in.getChainId(), "chain_id"),
        InstanceCodec.signature(in.getSignature()));
  }
}
