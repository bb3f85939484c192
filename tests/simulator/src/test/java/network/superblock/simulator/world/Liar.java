package network.superblock.simulator.world;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxFold;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.MailboxRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.simulator.ethereum.Forgery;
import network.superblock.simulator.sequencer.Speech;

/** A sequencer that tells the others something else than its protocol would have it say. */
final class Liar implements Speech {

  enum Lie {
    /** Its client lets whoever burns tokens keep them. */
    INVENTED_TOKENS,
    /** Its messages say more than any contract wrote, and its votes confirm it. */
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

  private static final Bytes INVENTION = AbiWord.of(900).bytes();

  private record Line(InstanceId instance, ChainId to) {}

  private final Lie lie;
  private final Forgery forgery;
  private final Map<Line, Map<XtId, Hash32>> invented = new HashMap<>();

  Liar(Lie lie, Forgery forgery) {
    this.lie = lie;
    this.forgery = forgery;
  }

  @Override
  public List<ProtocolMessage> instead(ProtocolMessage honest) {
    return switch (lie) {
      case INVENTED_TOKENS -> List.of(honest);
      case INVENTED_MESSAGE ->
          List.of(
              switch (honest) {
                case CircBatch(var instance, var messages) ->
                    new CircBatch(
                        instance, messages.stream().map(circ -> inflated(instance, circ)).toList());
                case Vote vote when vote.ballot() instanceof Ballot.Commit commit ->
                    vote.with(confirming(vote.instance(), commit));
                default -> honest;
              });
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
            case Vote _, IdleReport _, CandidateBlock _, MailboxRecord _ -> List.of();
            default -> List.of(honest);
          };
      case SECOND_VOTE ->
          honest instanceof Vote vote && vote.ballot() instanceof Ballot.Commit commit
              ? List.of(
                  vote,
                  vote.with(
                      new Ballot.Commit(
                          commit.candidate(), Digests.NONE, commit.roots(), commit.bundle())))
              : List.of(honest);
    };
  }

  private CircMessage inflated(InstanceId instance, CircMessage circ) {
    var message = new MailboxMessage(circ.message().header(), INVENTION);
    invented
        .computeIfAbsent(
            new Line(instance, message.header().destination()), _ -> new LinkedHashMap<>())
        .merge(
            circ.xt(),
            MailboxFold.fold(Hash32.ZERO, message),
            (before, _) -> MailboxFold.fold(before, message));
    return new CircMessage(circ.xt(), message, circ.version());
  }

  private Ballot confirming(InstanceId instance, Ballot.Commit honest) {
    var byPeer = new TreeMap<>(honest.digests().byPeer());
    byPeer.replaceAll((peer, digests) -> {
      var sent = invented.getOrDefault(new Line(instance, peer), Map.of()).values().iterator();
      return digests.stream()
          .map(digest ->
              sent.hasNext() && !digest.sent().equals(Hash32.ZERO)
                  ? new MailboxDigest(sent.next(), digest.received())
                  : digest)
          .toList();
    });
    return new Ballot.Commit(
        honest.candidate(), new Digests(byPeer), honest.roots(), honest.bundle());
  }
}
