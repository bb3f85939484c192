package network.superblock.xtqueue.admission;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.AdmissionRefusal;
import network.superblock.protocol.queue.QueueOrder;
import network.superblock.protocol.queue.QueueRules;
import network.superblock.protocol.queue.StatusName;
import network.superblock.xtqueue.admission.AdmissionResult.Refused;
import network.superblock.xtqueue.admission.XtValidation.Passed;

/** Applies the queue's limits to one batch of requests, in their order of arrival. */
public final class BatchAdmission {

  /** Counts a signer's waiting xTs and recent aborts. */
  public record SignerLoad(Address signer, int waiting, int aborts) {}

  /** The rank of the xT that uses the nonce before this one. */
  public record EarlierRank(ChainId chain, Address signer, long nonce, long rank) {}

  /** The stored xT that has this binding hash. Copies with other signatures share its row. */
  public record KnownXt(
      Hash32 binding, XtId id, StatusName status, boolean failed, boolean withdrawn) {}

  /** The row of an xT that enters the queue. */
  public record NewXt(
      XtId id,
      Hash32 binding,
      Bytes request,
      SortedSet<ChainId> chains,
      List<Address> signers,
      List<XtValidation.LegNonce> nonces,
      long rank,
      Instant queuedAt,
      Instant expiresAt) {}

  private final QueueRules rules;
  private final boolean paused;
  private final int waiting;
  private final Map<Hash32, KnownXt> known = new HashMap<>();
  private final Map<Address, SignerLoad> loads = new HashMap<>();
  private final Map<XtValidation.LegNonce, Long> earlierRanks = new HashMap<>();
  private final List<NewXt> entered = new ArrayList<>();

  /**
   * Starts from the stored state of the queue.
   *
   * @param known the batch's xTs that the queue has seen before
   * @param loads one for each signer in the batch
   */
  public BatchAdmission(
      QueueRules rules,
      boolean paused,
      int waiting,
      List<KnownXt> known,
      List<SignerLoad> loads,
      List<EarlierRank> ranks) {
    this.rules = rules;
    this.paused = paused;
    this.waiting = waiting;
    known.forEach(xt -> this.known.put(xt.binding(), xt));
    loads.forEach(load -> this.loads.put(load.signer(), load));
    for (var each : ranks) {
      earlierRanks.put(
          new XtValidation.LegNonce(each.chain(), each.signer(), each.nonce()), each.rank());
    }
  }

  public AdmissionResult admit(Passed request) {
    var stored = known.get(request.binding().hash());
    if (stored != null && stored.withdrawn() && stored.failed()) {
      return new Refused(
          AdmissionRefusal.WITHDRAWN, "A signer or an operator has withdrawn xT " + stored.id());
    }
    if (stored != null && !stored.failed()) {
      return new AdmissionResult.AlreadyKnown(stored.id(), stored.status());
    }
    if (paused) {
      return new Refused(AdmissionRefusal.ADMISSION_PAUSED, "An operator has paused the admission");
    }
    if (request.objection().isPresent()) {
      return request.objection().get();
    }
    if (waiting + entered.size() >= rules.maxQueued()) {
      return new Refused(
          AdmissionRefusal.QUEUE_FULL,
          "The queue holds " + rules.maxQueued() + " xTs; try again later");
    }
    var signers = request.signers().stream().map(each -> requireNonNull(loads.get(each))).toList();
    for (var load : signers) {
      if (load.waiting() >= rules.maxPerSigner()) {
        return new Refused(
            AdmissionRefusal.SIGNER_LIMIT,
            "%d xTs signed by %s wait already".formatted(rules.maxPerSigner(), load.signer()));
      }
    }
    var id = stored == null ? request.id() : stored.id();
    enter(id, request, signers);
    return new AdmissionResult.Queued(id);
  }

  public List<NewXt> entered() {
    return entered;
  }

  private void enter(XtId id, Passed request, List<SignerLoad> signers) {
    var binding = request.binding().hash();
    known.put(binding, new KnownXt(binding, id, StatusName.QUEUED, false, false));
    for (var load : signers) {
      loads.put(load.signer(), new SignerLoad(load.signer(), load.waiting() + 1, load.aborts()));
    }
    var aborts = signers.stream().mapToInt(SignerLoad::aborts).max().orElse(0);
    entered.add(
        new NewXt(
            id,
            binding,
            MessageCodec.encodeXtRequest(request.xt()),
            request.xt().chains(),
            request.signers(),
            request.nonces(),
            rank(request, aborts),
            request.receivedAt(),
            request.binding().deadline()));
  }

  /** A higher tip must not move an xT ahead of its wallet's earlier nonce. */
  private long rank(Passed request, int aborts) {
    var rank = QueueOrder.rank(request.receivedAt(), request.lowestTip(), aborts, rules);
    for (var nonce : request.nonces()) {
      rank = Math.max(rank, earlierRanks.getOrDefault(nonce, Long.MIN_VALUE) + 1);
    }
    for (var each : request.nonces()) {
      earlierRanks.merge(
          new XtValidation.LegNonce(each.chain(), each.signer(), each.nonce() + 1),
          rank,
          Math::min);
    }
    return rank;
  }
}
