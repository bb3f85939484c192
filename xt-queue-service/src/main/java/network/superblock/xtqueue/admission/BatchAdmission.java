package network.superblock.xtqueue.admission;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.StatusName;
import network.superblock.xtqueue.admission.AdmissionResult.Refused;
import network.superblock.xtqueue.admission.XtValidation.Passed;
import network.superblock.xtqueue.domain.mempool.AccountChecks;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import network.superblock.xtqueue.domain.mempool.Clearance;
import network.superblock.xtqueue.domain.mempool.NonceBook;
import network.superblock.xtqueue.domain.mempool.Objection;
import network.superblock.xtqueue.domain.mempool.QueueRank;
import network.superblock.xtqueue.domain.mempool.QueueRules;
import network.superblock.xtqueue.domain.mempool.ReputationBook;

/** Applies the queue's admission rules to a batch of submitted xTs, in order of arrival. */
public final class BatchAdmission {

  /** A well-formed xT, with the account states that the sequencers reported. */
  public record Request(Passed xt, XtOrigin origin, AccountStates accounts) {}

  /** An xT already in the database. It is matched by its binding, so signatures may differ. */
  public record KnownXt(Hash32 binding, XtId id, StatusName status) {}

  /** An xT that enters the queue. */
  public record NewXt(
      XtId id, Passed request, XtOrigin origin, long rank, Clearance clearance, long stake) {}

  /** The replacement of a waiting xT by a new one. */
  public record Replacement(XtId id, XtId replacedBy) {}

  /**
   * The database state needed to decide on admitting a batch of submitted xTs.
   *
   * @param known the batch's xTs that the queue has seen before
   * @param waitingOfSigners how many xTs each signer in the batch has waiting
   */
  public record Stored(
      boolean paused,
      int waiting,
      List<KnownXt> known,
      Map<Address, Integer> waitingOfSigners,
      ReputationBook reputations,
      NonceBook nonces,
      Set<ChainPair> suspended) {}

  private final QueueRules rules;
  private final Stored stored;
  private final NonceBook nonces;
  private final Map<Hash32, KnownXt> known = new HashMap<>();
  private final Map<Address, Integer> waitingOfSigners;
  private final List<NewXt> entered = new ArrayList<>();
  private final List<Replacement> replacements = new ArrayList<>();

  public BatchAdmission(QueueRules rules, Stored stored) {
    this.rules = rules;
    this.stored = stored;
    this.nonces = stored.nonces();
    this.waitingOfSigners = new HashMap<>(stored.waitingOfSigners());
    stored.known().forEach(xt -> known.put(xt.binding(), xt));
  }

  public AdmissionResult admit(Request request) {
    var xt = request.xt();
    var before = known.get(xt.binding().hash());
    if (before != null) {
      return new AdmissionResult.AlreadyKnown(before.id(), before.status());
    }
    if (stored.paused()) {
      return new Refused(AdmissionRefusal.ADMISSION_PAUSED, "An operator has paused the admission");
    }
    if (xt.objection().isPresent()) {
      return xt.objection().get();
    }
    var pair = suspendedAmong(xt.xt().chains());
    if (pair.isPresent()) {
      return new Refused(
          AdmissionRefusal.PAIR_SUSPENDED,
          "Chains " + pair.get() + " are suspended until both admins resume the pair");
    }
    var id = xt.id();
    var signed = xt.signed(request.origin().ownersOf(xt));
    var now = xt.receivedAt();
    var hasReputation = stored.reputations().covers(signed);
    var clearance = nonces.clear(id, xt.nonces(), hasReputation, request.accounts(), now, now);
    var objection = objectionTo(request, clearance);
    if (objection.isPresent()) {
      return new Refused(objection.get().reason(), objection.get().detail());
    }
    if (clearance.isCovered()) {
      stored.reputations().stake(signed);
    }
    enter(id, request, clearance, stored.reputations().stakeOf(signed));
    return new AdmissionResult.Queued(id);
  }

  public List<NewXt> entered() {
    return entered;
  }

  public List<Replacement> replacements() {
    return replacements;
  }

  private Optional<Objection> objectionTo(Request request, Clearance clearance) {
    var xt = request.xt();
    var objection =
        new AccountChecks(request.accounts())
            .objectionTo(xt.nonces())
            .or(() -> nonces.objectionTo(xt.nonces(), request.accounts()));
    // An xT that replaces a waiting xT does not grow the queue, so it skips the capacity check.
    if (objection.isPresent() || !nonces.replacedBy(xt.nonces()).isEmpty()) {
      return objection;
    }
    var ofSigners = new TreeMap<Address, Integer>();
    xt.signers().forEach(signer -> ofSigners.put(signer, waitingOfSigners.getOrDefault(signer, 0)));
    var isVerified = new AccountChecks(request.accounts()).covers(xt.nonces());
    var waiting = stored.waiting() + entered.size();
    return rules.objectionTo(clearance.isCovered(), isVerified, waiting, ofSigners);
  }

  private Optional<ChainPair> suspendedAmong(Collection<ChainId> chains) {
    return stored.suspended().isEmpty()
        ? Optional.empty()
        : ChainPair.among(chains).stream().filter(stored.suspended()::contains).findFirst();
  }

  private void enter(XtId id, Request request, Clearance clearance, long stake) {
    var xt = request.xt();
    var binding = xt.binding().hash();
    known.put(binding, new KnownXt(binding, id, StatusName.QUEUED));
    xt.signers().forEach(signer -> waitingOfSigners.merge(signer, 1, Integer::sum));
    nonces.replacedBy(xt.nonces()).forEach(old -> replacements.add(new Replacement(old, id)));

    var tip = new AccountChecks(request.accounts()).lowestTip(xt.nonces());
    var earned = QueueRank.of(xt.receivedAt(), tip, clearance.isCovered(), rules);
    var rank = nonces.rank(id, xt.nonces(), earned);
    nonces.take(id, xt.nonces());
    entered.add(new NewXt(id, xt, request.origin(), rank, clearance, stake));
  }
}
