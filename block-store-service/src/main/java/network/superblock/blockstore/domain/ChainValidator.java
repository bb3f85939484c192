package network.superblock.blockstore.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.blockstore.domain.BundleProgress.Candidate;
import network.superblock.blockstore.domain.BundleProgress.VotedOn;
import network.superblock.blockstore.domain.ChainEffect.Adopt;
import network.superblock.blockstore.domain.ChainEffect.Execute;
import network.superblock.blockstore.domain.ChainEffect.PublishVerdict;
import network.superblock.blockstore.domain.ChainEffect.ReadToEnd;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainInput.FoundInvalid;
import network.superblock.blockstore.domain.ChainInput.FoundValid;
import network.superblock.blockstore.domain.ChainInput.LogRead;
import network.superblock.blockstore.domain.ChainInput.ReadUpTo;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.blockstore.domain.ChainInput.SequencerClaimed;
import network.superblock.blockstore.domain.ChainState.Executing;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.ChainState.Unknown;
import network.superblock.blockstore.domain.validation.BlockValidity.Invalid;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Step;
import network.superblock.protocol.Term;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;

/**
 * Validates one rollup's blocks and candidate blocks by the same rules, each as soon as the slot
 * log determines which xTs it must contain. See docs/spec/block-store.md, "Verdicts".
 */
public final class ChainValidator {

  private final ChainRules rules;

  public ChainValidator(ChainRules rules) {
    this.rules = rules;
  }

  private record When(ChainState state, ChainInput input) {}

  public Step<ChainState, ChainEffect> on(ChainState state, ChainInput input) {
    var step = apply(state, input);
    return input instanceof BlockSent ? step.then(BlockWindow::enforce) : step;
  }

  private Step<ChainState, ChainEffect> apply(ChainState state, ChainInput input) {
    return switch (new When(state, input)) {
      case When(var s, SequencerClaimed(var term)) when term.compareTo(s.term()) > 0 ->
          Step.to(withTerm(s, term));
      case When(var s, Sent sent) when sent.term().compareTo(s.term()) < 0 || isQueued(s, sent) ->
          Step.to(s);
      case When(Unknown s, Sent sent) ->
          Step.to(new Unknown(s.chain(), s.term(), queued(s.waiting(), sent)));
      case When(Known s, Sent sent) -> validateWaiting(s.waitingFor(queued(s.waiting(), sent)));
      case When(Executing s, Sent sent) ->
          Step.to(during(s, s.known().waitingFor(queued(s.known().waiting(), sent))));

      case When(var s, LogRead(Opens record))
          when ChainLogApplier.needsReset(s, record.opening()) ->
          start(ChainLogApplier.start(s, record.opening())).then(this::validateWaiting);
      case When(Known s, LogRead(XtsOverdue record))
          when record.chain().equals(s.chain()) && record.hasLeft() ->
          Step.to(s, new ReadToEnd(record));
      case When(Known s, LogRead(var record)) -> validateWaiting(ChainLogApplier.apply(s, record));
      case When(Executing s, LogRead(var record)) ->
          Step.to(during(s, ChainLogApplier.apply(s.known(), record)));
      case When(Known s, ReadUpTo(var record)) -> breakOverdueXts(s, record);
      case When(var s, ChainInput.RewindRead read) when read.term().compareTo(s.term()) >= 0 ->
          rewind(s, read);
      case When(var s, ChainInput.FinalizedRead(var block)) when isOp() -> finalizeAt(s, block);

      case When(Executing s, FoundValid(var block)) when s.isOn(block) -> executed(s);
      case When(Executing s, FoundInvalid(var block, var reason)) when s.isOn(block) ->
          reject(s.known(), s.sent(), BlockFault.INVALID_EXECUTION, reason)
              .then(this::validateWaiting);

      case When(_, SequencerClaimed _),
          When(Unknown _, LogRead _),
          When(_, ReadUpTo _),
          When(_, ChainInput.RewindRead _),
          When(_, ChainInput.FinalizedRead _),
          When(_, FoundValid _),
          When(_, FoundInvalid _) ->
          Step.to(state);
    };
  }

  /** Resumes validating a rollup's blocks from the persisted state after a restart. */
  public Step<ChainState, ChainEffect> resume(ChainState kept) {
    return validateWaiting(kept instanceof Executing executing ? executing.interrupted() : kept);
  }

  private boolean isOp() {
    return rules.kind() == RollupKind.OP_STACK;
  }

  /**
   * Reports an OP rollup's starting block as finalized when the block store begins to track the
   * rollup. Only OP rollups get finality verdicts, so this tells other services that it can reorg.
   */
  private Step<ChainState, ChainEffect> start(ChainState state) {
    return isOp() && state instanceof Known chain
        ? Step.to(state, finality(chain, chain.head().ref()))
        : Step.to(state);
  }

  private Step<ChainState, ChainEffect> rewind(ChainState state, ChainInput.RewindRead read) {
    var report = read.report();
    if (!isOp()) {
      return Step.to(
          state,
          ChainRewinder.refusal(report, BlockFault.INVALID_REWIND, "only an OP rollup rewinds"));
    }
    return state
        .asKnown()
        .map(chain ->
            ChainRewinder.rewind(chain, report, read.history()).then(this::validateWaiting))
        .orElseGet(() ->
            Step.to(
                new Unknown(
                    state.chain(),
                    state.term(),
                    ChainRewinder.waitingUpTo(state, report.common().number()))));
  }

  private static Step<ChainState, ChainEffect> finalizeAt(ChainState state, BlockRef block) {
    return switch (state) {
      case Executing s ->
          finalizeAt(s.known(), block).then(known -> Step.to(during(s, (Known) known)));
      case Known s
          when block.number().compareTo(s.finalized()) > 0
              && block.number().compareTo(s.head().number()) <= 0 ->
          Step.to(s.finalizedAt(block.number()), finality(s, block));
      case Known _, Unknown _ -> Step.to(state);
    };
  }

  private static ChainEffect finality(Known chain, BlockRef block) {
    return new ChainEffect.Announce(new BlockVerdict.Finalized(chain.chain(), block));
  }

  /**
   * Declares that the rollup will never execute the committed xTs that it failed to include in
   * time. Does nothing while a block that may contain them awaits validation.
   */
  private static Step<ChainState, ChainEffect> breakOverdueXts(Known chain, XtsOverdue record) {
    if (chain.waiting().stream()
        .anyMatch(sent -> sent instanceof BlockSent && !sent.block().includedXts().isEmpty())) {
      return Step.to(chain);
    }
    var overdue = Delivery.overdue(chain, record.instance());
    return new Step<>(
        chain.without(overdue.ended()),
        overdue.broken().stream().<ChainEffect>map(ChainEffect.Announce::new).toList());
  }

  /** Issues verdicts on all waiting blocks that can be validated now. */
  private Step<ChainState, ChainEffect> validateWaiting(ChainState state) {
    var effects = new ArrayList<ChainEffect>();
    var now = state;
    var next = validateNext(now);
    while (next.isPresent()) {
      effects.addAll(next.get().effects());
      now = next.get().state();
      next = validateNext(now);
    }
    return new Step<>(now, effects);
  }

  /** Validates the first of the rollup's queued blocks that is ready for a verdict. */
  private Optional<Step<ChainState, ChainEffect>> validateNext(ChainState state) {
    if (!(state instanceof Known chain)) {
      return Optional.empty();
    }
    var waiting = chain.waiting();
    for (var i = 0; i < waiting.size(); i++) {
      var sent = waiting.get(i);
      var before = waiting.subList(0, i);
      var eligibility = BlockEligibility.of(sent, before, chain);
      if (eligibility instanceof BlockEligibility.Early) {
        continue;
      }
      var others = new ArrayList<>(waiting);
      others.remove(i);
      return Optional.of(take(chain.waitingFor(others), sent, eligibility));
    }
    return Optional.empty();
  }

  private Step<ChainState, ChainEffect> take(Known chain, Sent sent, BlockEligibility eligibility) {
    return switch (eligibility) {
      case BlockEligibility.Due _ -> check(chain, sent);
      case BlockEligibility.Refused(var fault, var detail) -> reject(chain, sent, fault, detail);
      case BlockEligibility.Past _, BlockEligibility.Early _ -> Step.to(chain);
    };
  }

  private Step<ChainState, ChainEffect> check(Known chain, Sent sent) {
    var delivery = delivery(chain, sent, Optional.empty());
    var expected = expected(chain, sent, delivery);
    var validity = rules.check().check(expected, sent.block());
    if (validity instanceof Valid valid && !delivery.hasMessagesVotedOn(valid)) {
      validity = new Invalid(BlockFault.WRONG_MESSAGES, "an xT was voted on with other messages");
    }
    return switch (validity) {
      case Valid valid -> verify(new Executing(chain, sent, valid, Optional.empty()));
      // If an OP Stack block executed xTs incorrectly, try to accept it without counting its xTs.
      // The rollup cannot replace the block, so a rejection would exclude the rollup permanently.
      case Invalid invalid
          when isOp() && sent instanceof BlockSent && invalid.fault().breaksAnXt() ->
          switch (rules.check().checkWithoutXts(expected, sent.block())) {
            case Valid valid when valid.digests().isEmpty() ->
                verify(new Executing(chain, sent, valid, Optional.of(invalid)));
            case Valid _ -> reject(chain, sent, invalid.fault(), invalid.detail());
            case Invalid(var fault, var detail) -> reject(chain, sent, fault, detail);
          };
      case Invalid(var fault, var detail) -> reject(chain, sent, fault, detail);
    };
  }

  private Delivery delivery(Known chain, Sent sent, Optional<Invalid> fault) {
    if (!isOp() || sent instanceof CandidateSent) {
      return Delivery.ofAll(chain, sent.block());
    }
    return fault
        .map(invalid -> Delivery.failed(chain, sent.block(), invalid))
        .orElseGet(() -> Delivery.asNamed(chain, sent.block()));
  }

  private ExpectedBlock expected(Known chain, Sent sent, Delivery delivery) {
    var xts = delivery.bundles();
    var committed = new TreeSet<>(isOp() ? xts.keySet() : Set.of());
    if (sent instanceof CandidateSent(_, var candidate, _)) {
      var instance = candidate.instance();
      xts.put(instance, Objects.requireNonNull(chain.xts().get(instance)).bundle());
    }
    var latest = sent.at().plus(rules.clockTolerance());
    return new ExpectedBlock(chain.chain(), chain.head(), xts, latest, rules.kind(), committed);
  }

  private Step<ChainState, ChainEffect> verify(Executing s) {
    return switch (rules.checkedBy()) {
      case EVIDENCE -> accept(s);
      case VERIFYING_CLIENT -> Step.to(s, new Execute(s.sent().block()));
    };
  }

  private Step<ChainState, ChainEffect> executed(Executing s) {
    // Check a re-executed block's eligibility again: if it is a candidate block, the rollup may
    // have withdrawn its vote during the execution.
    var eligibility = BlockEligibility.of(s.sent(), List.of(), s.known());
    var step =
        eligibility instanceof BlockEligibility.Due
            ? accept(s)
            : Step.<ChainState, ChainEffect>to(s.interrupted());
    return step.then(this::validateWaiting);
  }

  private Step<ChainState, ChainEffect> accept(Executing s) {
    return switch (s.sent()) {
      case BlockSent sent ->
          acceptBlock(s.known(), sent.block(), s.validity(), delivery(s.known(), sent, s.fault()));
      case CandidateSent candidate -> acceptCandidate(s.known(), candidate, s.validity());
    };
  }

  /**
   * Accepts a valid block. If the block skips committed xTs, reports those first, so that the
   * publisher suspends xTs between the affected rollups before it settles the block.
   */
  private Step<ChainState, ChainEffect> acceptBlock(
      Known chain, L2Block block, Valid valid, Delivery delivery) {
    var effects = new ArrayList<ChainEffect>();
    delivery.broken().forEach(each -> effects.add(new ChainEffect.Announce(each)));
    var xts = List.copyOf(delivery.held().keySet());
    var verdict =
        new BlockVerdict.Accepted(
            chain.chain(),
            valid.head(),
            block.parentHash(),
            xts,
            rules.checkedBy(),
            chain.rewinds(),
            valid.pairs(),
            LegResults.ofBlock(chain, block, delivery));
    effects.add(new PublishVerdict(block, verdict));
    var reset = valid.pairs().reset();
    if (isOp() && !(xts.isEmpty() && reset.isEmpty())) {
      effects.add(
          new ChainEffect.StorePlacement(
              new Placement(
                  chain.chain(), block.ref(), chain.head().mailbox(), delivery.held(), reset)));
    }
    if (rules.checkedBy() == BlockVerdict.CheckedBy.VERIFYING_CLIENT) {
      effects.add(new Adopt(block));
    }
    return new Step<>(chain.without(delivery.ended()).extendedBy(valid.head()), effects);
  }

  private Step<ChainState, ChainEffect> acceptCandidate(
      Known chain, CandidateSent sent, Valid valid) {
    var block = sent.candidate();
    var instance = block.instance();
    var digests = Objects.requireNonNull(valid.digests().get(instance));
    var progress = Objects.requireNonNull(chain.xts().get(instance));
    var verdict =
        new BlockVerdict.CandidateAccepted(
            chain.chain(),
            instance,
            block.vote(),
            sent.block().hash(),
            digests,
            rules.checkedBy(),
            LegResults.ofCandidate(chain, sent.block(), instance, progress.bundle()));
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

  /**
   * Queues a block for validation. At most one candidate block is queued: a newer one replaces it,
   * because the sequencer has then finished with the earlier vote.
   */
  private static List<Sent> queued(List<Sent> waiting, Sent sent) {
    var all = new ArrayList<>(waiting);
    if (sent instanceof CandidateSent) {
      all.removeIf(CandidateSent.class::isInstance);
    }
    all.add(sent);
    return all;
  }

  private static boolean isQueued(ChainState state, Sent sent) {
    return sent instanceof BlockSent
        && state.waiting().stream()
            .anyMatch(held ->
                held instanceof BlockSent && held.block().hash().equals(sent.block().hash()));
  }

  private static Executing during(Executing s, Known known) {
    return new Executing(known, s.sent(), s.validity(), s.fault());
  }

  private static ChainState withTerm(ChainState state, Term term) {
    return switch (state) {
      case Unknown s -> new Unknown(s.chain(), term, s.waiting());
      case Known s -> s.claimedIn(term);
      case Executing s -> during(s, s.known().claimedIn(term));
    };
  }
}
