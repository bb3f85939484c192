package network.superblock.sequencer.domain.termination;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.termination.PartnerStatement;

/** Remembers how the latest instances with each partner have ended. */
final class KnownOutcomes {

  /** A partner that does not vote gets no instances after one slot, and each takes seconds. */
  private static final int ABORTS_KEPT = 16;

  private final ChainId chain;

  /** No later instance commits while a partner waits for an outcome, so the last one suffices. */
  private final Map<ChainId, PreCommit> commits = new HashMap<>();

  private final Map<ChainId, SequencedMap<InstanceId, Hash32>> aborts = new HashMap<>();

  KnownOutcomes(ChainId chain) {
    this.chain = chain;
  }

  void committed(ChainId partner, PreCommit record) {
    commits.put(partner, record);
  }

  void aborted(PairInstance instance) {
    var latest = aborts.computeIfAbsent(instance.partner, _ -> new LinkedHashMap<>());
    latest.put(instance.id, instance.bundle);
    if (latest.size() > ABORTS_KEPT) {
      latest.pollFirstEntry();
    }
  }

  /** Returns the outcome of the instance in which a partner has promised, if it is known. */
  Optional<TerminationResponse> responseTo(PartnerStatement promise) {
    var instance = promise.instance();
    var bundle = promise.bundle();
    var commit = commits.get(promise.from());
    if (commit != null
        && commit.instance().equals(instance)
        && commit.bundleHash().equals(bundle)) {
      var word = new PartnerStatement(PartnerStatement.Kind.COMMITTED, instance, bundle, chain);
      return Optional.of(new TerminationResponse.Commit(word, commit));
    }
    var word = new PartnerStatement(PartnerStatement.Kind.ABORTED, instance, bundle, chain);
    return Optional.ofNullable(aborts.get(promise.from()))
        .filter(latest -> bundle.equals(latest.get(instance)))
        .map(_ -> new TerminationResponse.Abort(word));
  }
}
