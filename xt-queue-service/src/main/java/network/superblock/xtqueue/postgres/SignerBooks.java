package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.NonceBook;
import network.superblock.protocol.queue.NonceUse;
import network.superblock.protocol.queue.Reputation;
import network.superblock.protocol.queue.ReputationBook;
import network.superblock.protocol.queue.ReputationBook.SignedXt;
import network.superblock.protocol.queue.XtEventApplier.XtChange;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.postgres.ReputationRepository.SignedRow;
import network.superblock.xtqueue.postgres.ReputationRepository.SignerRow;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Loads and stores the signers' nonces and reputations. {@link QueueStore} calls it while it holds
 * the queue's lock.
 */
@Component
final class SignerBooks {

  private record NonceKey(ChainId chain, Address signer, long nonce) {

    NonceKey(Account account, long nonce) {
      this(account.chain(), account.signer(), nonce);
    }
  }

  private record ReputationRow(
      Address signer,
      SortedSet<ChainId> chains,
      double credit,
      double failures,
      Instant updatedAt) {}

  private record Check(XtId id, long rank, @JsonUnwrapped ClearanceColumns clearance) {}

  private final NonceRepository nonces;
  private final ReputationRepository reputations;

  SignerBooks(NonceRepository nonces, ReputationRepository reputations) {
    this.nonces = nonces;
    this.reputations = reputations;
  }

  /** Loads what the admission of a batch must know about its signers. */
  Mono<BatchAdmission.Stored> load(
      List<BatchAdmission.Request> requests,
      QueueRepository.QueueRow queue,
      List<BatchAdmission.KnownXt> known,
      Set<ChainPair> suspended) {
    var uses = requests.stream().flatMap(each -> each.xt().nonces().stream()).toList();
    var firstNonces = new LinkedHashMap<Account, Long>();
    for (var request : requests) {
      request
          .accounts()
          .states()
          .forEach((it, state) -> firstNonces.merge(it, state.nonce(), Math::min));
    }
    var reserved =
        JsonRows.of(firstNonces.entrySet(), each -> new NonceKey(each.getKey(), each.getValue()))
            .ifAny(nonces::reserved);
    var penalties =
        JsonRows.of(known, BatchAdmission.KnownXt::binding).ifAny(reputations::penalties);
    return Mono.zip(
            signers(requests.stream().map(each -> each.xt().signed()).toList()),
            penalties.collectList(),
            held(uses),
            reserved.collectList())
        .map(found ->
            new BatchAdmission.Stored(
                queue.paused(),
                queue.waiting(),
                known,
                found.getT1().stream()
                    .collect(toMap(row -> row.key().signer(), SignerRow::waiting, Math::max)),
                bookOf(found.getT1(), found.getT2()),
                new NonceBook(found.getT3(), found.getT4()),
                suspended));
  }

  /** Stores what the changes mean for the signers. It must come before the xTs are stored. */
  Mono<Void> account(List<XtChange> changes, Instant now) {
    var losing = changes.stream().filter(ReputationBook::losesLane).toList();
    var counting = changes.stream().filter(ReputationBook::counts).toList();
    return JsonRows.of(losing, change -> change.after().seq())
        .ifAny(seqs -> nonces.holdBack(seqs, now))
        .then(counting.isEmpty() ? Mono.empty() : count(counting, now));
  }

  private Mono<Void> count(List<XtChange> changes, Instant now) {
    return signed(changes.stream().map(change -> change.after().id()).toList())
        .flatMap(xts ->
            reputationsOf(xts.values())
                .flatMap(book -> {
                  for (var change : changes) {
                    book.apply(change, requireNonNull(xts.get(change.after().id())), now);
                  }
                  return reputations.save(
                      JsonRows.of(book.changed().entrySet(), SignerBooks::rowOf),
                      new JsonRows(book.newPenalties()));
                }));
  }

  /** Lists the xTs that are held back and due for a check, by rank. It needs no lock. */
  Mono<List<HeldBackXt>> due(Instant now, int limit) {
    return nonces
        .due(now, limit)
        .bufferUntilChanged(NonceRepository.HeldBackRow::id)
        .map(rows ->
            new HeldBackXt(
                rows.getFirst().id(),
                rows.getFirst().rank(),
                rows.getFirst().queuedAt(),
                rows.stream().map(NonceRepository.HeldBackRow::use).toList()))
        .collectList();
  }

  /** Gives each xT its lane, or the time of its next check. */
  Mono<Void> check(List<HeldBackXt> xts, AccountStates accounts, Instant now) {
    var held = held(xts.stream().flatMap(xt -> xt.nonces().stream()).toList());
    return signed(xts.stream().map(HeldBackXt::id).toList())
        .flatMap(signed ->
            Mono.zip(reputationsOf(signed.values()), held)
                .flatMap(found -> {
                  var book = new NonceBook(found.getT2(), List.of());
                  var checks = new ArrayList<Check>();
                  for (var xt : xts) {
                    var lane = found.getT1().laneOf(requireNonNull(signed.get(xt.id())), now);
                    var result =
                        book.clear(xt.id(), xt.nonces(), lane, accounts, xt.queuedAt(), now);
                    var rank = book.rank(xt.id(), xt.nonces(), xt.rank());
                    checks.add(new Check(xt.id(), rank, ClearanceColumns.of(result)));
                  }
                  return nonces.saveChecks(new JsonRows(checks));
                }));
  }

  private Mono<List<NonceBook.HeldNonce>> held(List<NonceUse> uses) {
    return nonces
        .held(JsonRows.of(uses, use -> new NonceKey(use.account(), use.nonce())))
        .collectList();
  }

  private Mono<Map<XtId, SignedXt>> signed(List<XtId> ids) {
    return reputations.signed(new JsonRows(ids)).collectMap(SignedRow::id, SignedRow::xt);
  }

  private Mono<List<SignerRow>> signers(Collection<SignedXt> xts) {
    var keys = xts.stream().flatMap(xt -> xt.keys().stream()).distinct().toList();
    return reputations.signers(new JsonRows(keys)).collectList();
  }

  private Mono<ReputationBook> reputationsOf(Collection<SignedXt> xts) {
    var penalties = reputations.penalties(JsonRows.of(xts, SignedXt::binding)).collectList();
    return Mono.zip(signers(xts), penalties, SignerBooks::bookOf);
  }

  private static ReputationBook bookOf(
      List<SignerRow> rows, List<ReputationBook.Penalty> penalties) {
    return new ReputationBook(
        rows.stream().collect(toMap(SignerRow::key, SignerRow::reputation)), penalties);
  }

  private static ReputationRow rowOf(Map.Entry<ReputationBook.Key, Reputation> entry) {
    var key = entry.getKey();
    var value = entry.getValue();
    return new ReputationRow(
        key.signer(), key.chains(), value.credit(), value.failures(), value.updatedAt());
  }
}
