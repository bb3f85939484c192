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
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.domain.mempool.NonceBook;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.mempool.ReputationBook.SignedXt;
import network.superblock.xtqueue.domain.status.XtEventApplier.XtChange;
import network.superblock.xtqueue.domain.status.XtStatus;
import network.superblock.xtqueue.postgres.ReputationRepository.SignerRow;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Loads and stores the signers' nonces and reputation. {@link QueueStore} calls it while it holds
 * the queue's lock.
 */
@Component
final class SignerBooks {

  /** The queue-wide state needed to admit a batch of xTs. */
  record QueueState(
      QueueRepository.QueueRow row, List<BatchAdmission.KnownXt> known, Set<ChainPair> suspended) {}

  private record Books(ReputationBook reputations, NonceBook nonces) {}

  private record NonceKey(ChainId chain, Address signer, long nonce) {

    NonceKey(Account account, long nonce) {
      this(account.chain(), account.signer(), nonce);
    }
  }

  private record ReputationRow(
      Address signer, SortedSet<ChainId> chains, long gas, Instant updatedAt) {}

  private record Stake(XtId id, long stake) {}

  private record Check(XtId id, long rank, @JsonUnwrapped ClearanceColumns clearance) {}

  private final NonceRepository nonces;
  private final ReputationRepository reputations;

  SignerBooks(NonceRepository nonces, ReputationRepository reputations) {
    this.nonces = nonces;
    this.reputations = reputations;
  }

  /** Loads what the admission of a batch must know about its signers. */
  Mono<BatchAdmission.Stored> load(List<BatchAdmission.Request> requests, QueueState queue) {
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
    // Load each xT's users for their reputation, and its signers for their limit on waiting xTs.
    // Users and signers differ when the relayer signs for a user.
    var signed =
        requests.stream()
            .flatMap(each ->
                Stream.of(each.origin().ownersOf(each.xt()), each.xt().signers())
                    .map(each.xt()::signed))
            .toList();
    return Mono.zip(
        signers(signed),
        Mono.zip(held(uses), reserved.collectList(), NonceBook::new),
        (rows, nonceBook) ->
            new BatchAdmission.Stored(
                queue.row().paused(),
                queue.row().waiting(),
                queue.known(),
                rows.stream()
                    .collect(toMap(row -> row.key().signer(), SignerRow::waiting, Math::max)),
                bookOf(rows),
                nonceBook,
                queue.suspended()));
  }

  /** Applies xT changes to the signers' nonces and reputation. Call before storing the xTs. */
  Mono<Void> account(List<XtChange> changes, Instant now) {
    var toRecheck = changes.stream().filter(ReputationBook::needsNewCheck).toList();
    var counting = changes.stream().filter(ReputationBook::counts).toList();
    return JsonRows.of(toRecheck, change -> change.after().seq())
        .ifAny(seqs -> nonces.holdBack(seqs, now).then(nonces.checkSoon(seqs, now)))
        .then(counting.isEmpty() ? Mono.empty() : count(counting, now));
  }

  /** Schedules an immediate recheck of the xTs that were blocked by these xTs' nonces. */
  Mono<Void> recheckSuccessors(List<XtChange> changes, Instant now) {
    var unblocking = changes.stream().filter(SignerBooks::unblocksSuccessors).toList();
    return JsonRows.of(unblocking, change -> change.after().seq())
        .ifAny(seqs -> nonces.checkSoon(seqs, now))
        .then();
  }

  /**
   * Returns whether the xT has just committed or entered a block. Either event may make its
   * signers' xTs with later nonces eligible for a bundle.
   */
  private static boolean unblocksSuccessors(XtChange change) {
    return change.transitions().stream()
        .map(each -> each.xt().status())
        .anyMatch(it -> it instanceof XtStatus.Committed || it instanceof XtStatus.Included);
  }

  private Mono<Void> count(List<XtChange> changes, Instant now) {
    return signed(changes.stream().map(change -> change.after().id()).toList())
        .flatMap(xts ->
            signers(xts.values())
                .map(SignerBooks::bookOf)
                .flatMap(book -> {
                  book.apply(changes, xts);
                  return save(book, now);
                }));
  }

  /** Returns the xTs blocked by an earlier nonce that are due for a recheck. Needs no lock. */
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

  /** Rechecks xTs that wait for an earlier nonce: unblocks each, or schedules another check. */
  Mono<Void> check(List<HeldBackXt> xts, AccountStates accounts, Instant now) {
    var held =
        held(xts.stream().flatMap(xt -> xt.nonces().stream()).toList())
            .map(found -> new NonceBook(found, List.of()));
    return signed(xts.stream().map(HeldBackXt::id).toList())
        .flatMap(signed ->
            Mono.zip(signers(signed.values()).map(SignerBooks::bookOf), held, Books::new)
                .flatMap(books -> {
                  var reputation = books.reputations();
                  var book = books.nonces();
                  var checks = new ArrayList<Check>();
                  for (var xt : xts) {
                    var own = requireNonNull(signed.get(xt.id()));
                    var hasReputation = reputation.covers(own);
                    var result =
                        book.clear(
                            xt.id(), xt.nonces(), hasReputation, accounts, xt.queuedAt(), now);
                    if (result.isCovered()) {
                      reputation.stake(own);
                    }
                    var rank = book.rank(xt.id(), xt.nonces(), xt.rank());
                    checks.add(new Check(xt.id(), rank, ClearanceColumns.of(result)));
                  }
                  return nonces.saveChecks(new JsonRows(checks)).then(save(reputation, now));
                }));
  }

  private Mono<List<NonceBook.HeldNonce>> held(List<NonceUse> uses) {
    return nonces
        .held(JsonRows.of(uses, use -> new NonceKey(use.account(), use.nonce())))
        .collectList();
  }

  private Mono<Map<XtId, SignedXt>> signed(List<XtId> ids) {
    return reputations.signed(new JsonRows(ids)).collectMap(SignedXt::id);
  }

  private Mono<List<SignerRow>> signers(Collection<SignedXt> xts) {
    var keys = xts.stream().flatMap(xt -> xt.keys().stream()).distinct().toList();
    return reputations.signers(new JsonRows(keys)).collectList();
  }

  private Mono<Void> save(ReputationBook book, Instant now) {
    var stakes = JsonRows.of(book.stakes().entrySet(), it -> new Stake(it.getKey(), it.getValue()));
    return book.changed().isEmpty() && book.stakes().isEmpty()
        ? Mono.empty()
        : reputations.save(changedRows(book, now), stakes);
  }

  private static ReputationBook bookOf(List<SignerRow> rows) {
    return new ReputationBook(rows.stream().collect(toMap(SignerRow::key, SignerRow::reputation)));
  }

  /** Returns the reputation rows that have changed. */
  static JsonRows changedRows(ReputationBook book, Instant now) {
    return JsonRows.of(
        book.changed().entrySet(),
        it ->
            new ReputationRow(
                it.getKey().signer(), it.getKey().chains(), it.getValue().gas(), now));
  }
}
