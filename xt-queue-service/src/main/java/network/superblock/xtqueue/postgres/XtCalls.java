package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.superblock.api.xt.LegCalls;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.postgres.ReportRepository.ReportRow;
import network.superblock.xtqueue.xt.RollupContracts;
import network.superblock.xtqueue.xt.XtReasons;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Decides which calls of an xT the API reveals. For an aborted xT it reveals only the failed call's
 * accounts and function, even after the deadline: its arguments may hold a token permit that is
 * valid for longer.
 */
@Component
public final class XtCalls {

  /**
   * An xT's signed transactions.
   *
   * @param isInBlocks whether a block of each of its rollups holds it
   */
  public record StoredXt(XtRequest request, boolean isInBlocks) {}

  private final ReportRepository reports;
  private final QueueRepository rows;
  private final RollupMailboxes mailboxes;
  private final RollupContracts contracts;

  XtCalls(
      ReportRepository reports,
      QueueRepository rows,
      RollupMailboxes mailboxes,
      RollupContracts contracts) {
    this.reports = reports;
    this.rows = rows;
    this.mailboxes = mailboxes;
    this.contracts = contracts;
  }

  /** Returns each leg's publicly visible calls, by chain ID; empty if the xT is unknown. */
  public Mono<List<LegCalls>> find(XtId id) {
    return reports
        .findWithoutRequest(id)
        .zipWhen(
            xt -> publicTransactions(xt).collectList(),
            (xt, shown) -> xt.chains().stream().map(chain -> leg(xt, chain, shown)).toList());
  }

  /**
   * Returns all of an xT's transactions, even if they are secret; empty if the xT is unknown. Only
   * call traces may reveal them, which an operator must turn on.
   */
  public Mono<StoredXt> withSecrets(XtId id) {
    return reports
        .find(id)
        .map(xt ->
            new StoredXt(
                XtRow.request(requireNonNull(xt.request())),
                xt.columns().status().hasReached(StatusName.INCLUDED)));
  }

  /**
   * Stores the call in which a trace of an aborted xT has failed, if it has failed as the xT did. A
   * later trace may not find it again, because the rollups' state changes.
   */
  public Mono<Void> keepFailedCall(XtId id, XtReason traced) {
    var call = traced.failedCall();
    if (call == null) {
      return Mono.empty();
    }
    return reports
        .findWithoutRequest(id)
        .mapNotNull(ReportRow::reason)
        .flatMap(json -> {
          var stored = requireNonNull(XtReasons.fromJson(json));
          return stored.failedCall() == null
                  && stored.cause() == traced.cause()
                  && stored.chains().equals(traced.chains())
                  && Objects.equals(stored.revertData(), traced.revertData())
              ? rows.replaceAbortReason(id, json, XtReasons.toJson(stored.with(call)))
              : Mono.empty();
        });
  }

  private Flux<TransactionRow> publicTransactions(ReportRow xt) {
    if (xt.columns().status().wasCommitted()) {
      return reports.transactions(xt.seq());
    }
    var reason = XtReasons.fromJson(xt.reason());
    var blamed = reason == null ? null : reason.transaction();
    if (xt.columns().status() != StatusName.ABORTED || reason == null || blamed == null) {
      return Flux.empty();
    }
    // An abort reason names a failed transaction. Reveal it only if it is on the rollup that gave
    // the reason, so that a dishonest rollup cannot expose the calls of other legs.
    return reports
        .transactions(xt.seq())
        .filter(row -> reason.chains().contains(row.chain()) && row.index() == blamed.index());
  }

  private LegCalls leg(ReportRow xt, ChainId chain, List<TransactionRow> shown) {
    var calls =
        shown.stream()
            .filter(row -> row.chain().equals(chain))
            .map(row ->
                new LegCalls.LegCall(
                    row.index(),
                    row.hash(),
                    row.sender(),
                    row.recipient(),
                    row.selector(),
                    xt.columns().status().wasCommitted() ? new Wei(row.value()) : null));
    var called = shown.stream().flatMap(row -> Stream.ofNullable(row.recipient())).toList();
    return new LegCalls(
        chain,
        mailboxes.mailboxOf(chain).map(it -> contracts.forXt(it, called)).orElse(null),
        calls.toList());
  }
}
