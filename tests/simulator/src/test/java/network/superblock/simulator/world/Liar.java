package network.superblock.simulator.world;

import java.util.List;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.simulator.ethereum.Forgery;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.sequencer.FalseReceipts;
import network.superblock.simulator.sequencer.Speech;

/** A sequencer that tells the others something else than its protocol would have it say. */
final class Liar implements Speech {

  enum Lie {
    /** Its client lets whoever burns tokens keep them. */
    INVENTED_TOKENS,
    /** Its planning node reports more than any contract writes, and its votes confirm it. */
    INVENTED_MESSAGE,
    /** A leg stands in a block twice. */
    LEG_TWICE,
    /** A block lacks the xTs that it owes. */
    MISSING_LEG,
    /** It sends another block of a height, too. */
    SECOND_BLOCK,
    /** It votes for a block that it shows to nobody. */
    HIDDEN_CANDIDATE,
    /** It votes twice under one number. */
    SECOND_VOTE,
    /** It sends its blocks, and says nothing about any xT. */
    NO_VOTE
  }

  private final Lie lie;
  private final Forgery forgery;

  Liar(Lie lie, Forgery forgery) {
    this.lie = lie;
    this.forgery = forgery;
  }

  @Override
  public List<ProtocolMessage> instead(ProtocolMessage honest) {
    return switch (lie) {
      case INVENTED_TOKENS, INVENTED_MESSAGE -> List.of(honest);
      case LEG_TWICE ->
          List.of(
              switch (honest) {
                case L2Block block when !block.includedXts().isEmpty() ->
                    forgery.withLegTwice(block);
                case CandidateBlock(var instance, var vote, var block) ->
                    new CandidateBlock(instance, vote, forgery.withLegTwice(block));
                default -> honest;
              });
      case MISSING_LEG ->
          List.of(
              honest instanceof L2Block block && !block.includedXts().isEmpty()
                  ? forgery.emptySibling(block)
                  : honest);
      case SECOND_BLOCK ->
          honest instanceof L2Block block
              ? List.of(block, forgery.emptySibling(block))
              : List.of(honest);
      case HIDDEN_CANDIDATE -> honest instanceof CandidateBlock ? List.of() : List.of(honest);
      case NO_VOTE ->
          switch (honest) {
            case Vote _, CandidateBlock _ -> List.of();
            default -> List.of(honest);
          };
      case SECOND_VOTE ->
          honest instanceof Vote vote && vote.ballot() instanceof Ballot.Commit commit
              ? List.of(
                  vote,
                  vote.with(
                      new Ballot.Commit(
                          commit.candidate(),
                          Digests.NONE,
                          commit.roots(),
                          commit.bundle(),
                          commit.plan())))
              : List.of(honest);
    };
  }

  /** Returns what the liar's protocol is told instead of an input. */
  SequencerInput instead(SequencerInput honest) {
    // A process that built on its predecessor's second block would fork the rollup for good.
    if (lie == Lie.SECOND_BLOCK
        && honest instanceof SequencerInput.OwnRecordRead(_, L2Block block)
        && forgery.hasMade(block.hash())) {
      return new SequencerInput.Ticked();
    }
    return lie == Lie.INVENTED_MESSAGE
        ? FalseReceipts.in(honest, PlanningNode::withOtherData)
        : honest;
  }
}
