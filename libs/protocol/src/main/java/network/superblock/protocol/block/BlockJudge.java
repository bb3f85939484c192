package network.superblock.protocol.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Step;
import network.superblock.protocol.Term;
import network.superblock.protocol.block.BlockValidity.Invalid;
import network.superblock.protocol.block.BlockValidity.Valid;
import network.superblock.protocol.block.BundleProgress.Candidate;
import network.superblock.protocol.block.BundleProgress.Committed;
import network.superblock.protocol.block.BundleProgress.VotedOn;
import network.superblock.protocol.block.ChainEffect.Adopt;
import network.superblock.protocol.block.ChainEffect.Execute;
import network.superblock.protocol.block.ChainEffect.PublishVerdict;
import network.superblock.protocol.block.ChainEffect.ReadToEnd;
import network.superblock.protocol.block.ChainInput.BlockSent;
import network.superblock.protocol.block.ChainInput.CandidateSent;
import network.superblock.protocol.block.ChainInput.FoundInvalid;
import network.superblock.protocol.block.ChainInput.FoundValid;
import network.superblock.protocol.block.ChainInput.LogRead;
import network.superblock.protocol.block.ChainInput.ReadUpTo;
import network.superblock.protocol.block.ChainInput.Sent;
import network.superblock.protocol.block.ChainInput.SequencerClaimed;
import network.superblock.protocol.block.ChainState.Executing;
import network.superblock.protocol.block.ChainState.Known;
import network.superblock.protocol.block.ChainState.Unknown;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.AdoptCandidate;
import network.superblock.protocol.message.SlotRecord.Opens;

/**
 * Judges the blocks and candidate blocks of one rollup by the same rules, each as soon as the log
 * says what it must hold. See docs/protocol.md, "Verdicts".
 */
public final class BlockJudge {

  private final ChainRules rules;

  public BlockJudge(ChainRules rules) {
    this.rules = rules;
  }

  private record When(ChainState state, ChainInput input) {}

  public Step<ChainState, ChainEffect> on(ChainState state, ChainInput input) {
    return switch (new When(state, input)) {
      case When(var s, SequencerClaimed(var term)) when term.compareTo(s.term()) > 0 ->
          Step.to(withTerm(s, term));
      case When(var s, Sent sent) when sent.term().compareTo(s.term()) < 0 || isHeld(s, sent) ->
          Step.to(s);
      case When(Unknown s, Sent sent) ->
          Step.to(new Unknown(s.chain(), s.term(), queued(s.waiting(), sent)));
      case When(Known s, Sent sent) -> judge(s.waitingFor(queued(s.waiting(), sent)));
      case When(Executing s, Sent sent) ->
          Step.to(during(s, s.known().waitingFor(queued(s.known().waiting(), sent))));

      case When(var s, LogRead(Opens record))
          when ChainLogApplier.startsAnew(s, record.opening()) ->
          judge(ChainLogApplier.start(s, record.opening()));
      case When(Known s, LogRead(AdoptCandidate record)) when record.chain().equals(s.chain()) ->
          Step.to(s, new ReadToEnd(record));
      case When(Known s, LogRead(var record)) -> judge(ChainLogApplier.fold(s, record));
      case When(Executing s, LogRead(var record)) ->
          Step.to(during(s, ChainLogApplier.fold(s.known(), record)));
      case When(Known s, ReadUpTo(var record)) -> judge(adopting(s, record));

      case When(Executing s, FoundValid(var block)) when s.isOn(block) -> executed(s);
      case When(Executing s, FoundInvalid(var block, var reason)) when s.isOn(block) ->
          reject(s.known(), s.sent(), BlockFault.INVALID_EXECUTION, reason).then(this::judge);

      case When(_, SequencerClaimed _),
          When(Unknown _, LogRead _),
          When(_, ReadUpTo _),
          When(_, FoundValid _),
          When(_, FoundInvalid _) ->
          Step.to(state);
    };
  }

  /** Continues from the stored state after a restart. */
  public Step<ChainState, ChainEffect> resume(ChainState kept) {
    return judge(kept instanceof Executing executing ? executing.interrupted() : kept);
  }

  /** Gives every verdict that can be given now. */
  private Step<ChainState, ChainEffect> judge(ChainState state) {
    var effects = new ArrayList<ChainEffect>();
    var now = state;
    var next = first(now);
    while (next.isPresent()) {
      effects.addAll(next.get().effects());
      now = next.get().state();
      next = first(now);
    }
    return new Step<>(now, effects);
  }

  /** Handles the first waiting block that can be judged now. */
  private Optional<Step<ChainState, ChainEffect>> first(ChainState state) {
    if (!(state instanceof Known chain)) {
      return Optional.empty();
    }
    var waiting = chain.waiting();
    for (var i = 0; i < waiting.size(); i++) {
      var sent = waiting.get(i);
      var before = waiting.subList(0, i);
      var place = BlockEligibility.of(sent, before, chain);
      if (place instanceof BlockEligibility.Early) {
        continue;
      }
      var others = new ArrayList<>(waiting);
      others.remove(i);
      return Optional.of(take(chain.waitingFor(others), sent, place));
    }
    return Optional.empty();
  }

  private Step<ChainState, ChainEffect> take(Known chain, Sent sent, BlockEligibility place) {
    return switch (place) {
      case BlockEligibility.Due(var xts) -> check(chain, sent, xts);
      case BlockEligibility.Refused(var fault, var detail) -> reject(chain, sent, fault, detail);
      case BlockEligibility.Past _, BlockEligibility.Early _ -> Step.to(chain);
    };
  }

  private Step<ChainState, ChainEffect> check(
      Known chain, Sent sent, SortedMap<InstanceId, Bundle> xts) {
    var latest = sent.at().plus(rules.clockTolerance());
    var expected = new ExpectedBlock(chain.chain(), chain.head(), xts, latest);
    return switch (rules.check().check(expected, sent.block())) {
      case Invalid(var fault, var detail) -> reject(chain, sent, fault, detail);
      case Valid valid when !hasMessagesVotedOn(chain, valid) ->
          reject(chain, sent, BlockFault.WRONG_MESSAGES, "an xT was voted on with other messages");
      case Valid valid ->
          switch (rules.checkedBy()) {
            case EVIDENCE -> accept(chain, sent, valid);
            case VERIFYING_CLIENT ->
                Step.to(new Executing(chain, sent, valid), new Execute(sent.block()));
          };
    };
  }

  private static boolean hasMessagesVotedOn(Known chain, Valid valid) {
    return chain.owed().entrySet().stream()
        .allMatch(xt -> xt.getValue().digests().equals(valid.digests().get(xt.getKey())));
  }

  private Step<ChainState, ChainEffect> executed(Executing s) {
    // The log may have released the candidate block's vote in the meantime.
    var place = BlockEligibility.of(s.sent(), List.of(), s.known());
    var step =
        place instanceof BlockEligibility.Due
            ? accept(s.known(), s.sent(), s.validity())
            : Step.<ChainState, ChainEffect>to(s.interrupted());
    return step.then(this::judge);
  }

  private Step<ChainState, ChainEffect> accept(Known chain, Sent sent, Valid valid) {
    return switch (sent) {
      case BlockSent(var _, var block, var _) -> {
        var xts = List.copyOf(chain.owed().keySet());
        var verdict =
            new BlockVerdict.Accepted(
                chain.chain(), valid.head(), block.parentHash(), xts, rules.checkedBy());
        var tell = new PublishVerdict(block, verdict);
        var longer = chain.extendedBy(valid.head());
        yield switch (rules.checkedBy()) {
          case EVIDENCE -> Step.to(longer, tell);
          case VERIFYING_CLIENT -> Step.to(longer, tell, new Adopt(block));
        };
      }
      case CandidateSent candidate -> acceptCandidate(chain, candidate, valid);
    };
  }

  private Step<ChainState, ChainEffect> acceptCandidate(
      Known chain, CandidateSent sent, Valid valid) {
    var block = sent.candidate();
    var instance = block.instance();
    var digests = Objects.requireNonNull(valid.digests().get(instance));
    var progress = Objects.requireNonNull(chain.xts().get(instance));
    var verdict =
        new BlockVerdict.CandidateAccepted(
            chain.chain(), instance, block.vote(), sent.block().hash(), digests, rules.checkedBy());
    return Step.to(
        chain.with(instance, new VotedOn(progress.bundle(), new Candidate(sent, digests))),
        new PublishVerdict(sent.block(), verdict));
  }

  private static Step<ChainState, ChainEffect> reject(
      Known chain, Sent sent, BlockFault fault, String detail) {
    var block = sent.block();
    var ref = new BlockRef(block.number(), block.hash());
    var verdict = new BlockVerdict.Rejected(chain.chain(), ref, fault.label(), detail);
    return Step.to(chain, new PublishVerdict(block, verdict));
  }

  /** Queues the committed candidate block for a verdict, unless a real block is waiting. */
  private static Known adopting(Known chain, AdoptCandidate record) {
    if (chain.waiting().stream().anyMatch(BlockSent.class::isInstance)) {
      return chain;
    }
    return chain.xts().get(record.instance()) instanceof Committed progress
            && progress.candidate().hash().equals(record.candidate())
        ? chain.waitingFor(queued(chain.waiting(), progress.candidate().asBlock()))
        : chain;
  }

  /**
   * Appends a block to the waiting ones. A sequencer sends a new candidate block only after its
   * last vote was answered, so a new one replaces one that still waits.
   */
  private static List<Sent> queued(List<Sent> waiting, Sent sent) {
    var all = new ArrayList<>(waiting);
    if (sent instanceof CandidateSent) {
      all.removeIf(CandidateSent.class::isInstance);
    }
    all.add(sent);
    return all;
  }

  private static boolean isHeld(ChainState state, Sent sent) {
    return sent instanceof BlockSent
        && state.waiting().stream()
            .anyMatch(held ->
                held instanceof BlockSent && held.block().hash().equals(sent.block().hash()));
  }

  private static Executing during(Executing s, Known known) {
    return new Executing(known, s.sent(), s.validity());
  }

  private static ChainState withTerm(ChainState state, Term term) {
    return switch (state) {
      case Unknown s -> new Unknown(s.chain(), term, s.waiting());
      case Known s -> s.claimedIn(term);
      case Executing s -> during(s, s.known().claimedIn(term));
    };
  }
}
