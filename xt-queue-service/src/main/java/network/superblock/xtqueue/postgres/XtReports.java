package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.http.Cursor;
import network.superblock.service.http.PageRequest;
import network.superblock.xtqueue.postgres.ReportRepository.EventRow;
import network.superblock.xtqueue.postgres.ReportRepository.ReportRow;
import network.superblock.xtqueue.xt.XtReasons;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Builds the REST API's reports on xTs from the database. */
@Component
public final class XtReports {

  private final ReportRepository reports;
  private final SearchRepository search;

  XtReports(ReportRepository reports, SearchRepository search) {
    this.search = search;
    this.reports = reports;
  }

  /** Returns an xT's details and status history, or empty if the xT is unknown. */
  public Mono<XtReport> find(XtId id) {
    var timeline = reports.eventsOf(id, 0, Integer.MAX_VALUE).map(EventRow::report).collectList();
    return reports.find(id).zipWhen(_ -> timeline, XtReports::report);
  }

  /**
   * Lists the matching xTs, newest first. Pass at most one of signer, account, hash and slot. A
   * search that combines filters may stop early, with a short page and a cursor.
   */
  public Mono<Page<XtReport>> list(
      PageRequest request,
      @Nullable StatusName status,
      @Nullable ChainId chain,
      @Nullable Address signer,
      @Nullable Address account,
      @Nullable Hash32 hash,
      @Nullable Slot slot,
      @Nullable Instant since,
      @Nullable Instant until) {
    var first = since == null ? Mono.just(0L) : search.firstAt(since);
    var end = until == null ? Mono.just(Long.MAX_VALUE) : search.firstAt(until);
    var before = request.after().map(Cursor::asLong).orElse(Long.MAX_VALUE);
    var name = status == null ? null : status.name();
    var called = status == null || status.wasCommitted() ? account : null;
    return first
        .zipWhen(_ -> end)
        .flatMapMany(range ->
            search.search(
                signer != null ? signer : account,
                called,
                hash,
                slot == null ? null : slot.value(),
                chain,
                name,
                range.getT1(),
                Math.min(before, range.getT2()),
                request.fetch()))
        .collectList()
        .map(steps -> page(request, steps));
  }

  private static Page<XtReport> page(PageRequest request, List<SearchRepository.Step> steps) {
    var matches = steps.stream().filter(step -> step.isMatch()).map(step -> step.xt()).toList();
    var page = request.page(matches, row -> Cursor.of(row.seq()));
    var stoppedAt = steps.isEmpty() ? null : steps.getLast().stoppedAt();
    return new Page<>(
        page.items().stream().map(row -> report(row, null)).toList(),
        page.next() == null && stoppedAt != null ? Cursor.of(stoppedAt).text() : page.next());
  }

  /** Returns the latest results in an xT's timeline, without legs lost in a rewind. */
  private static @Nullable List<LegReport> results(
      List<EventReport> timeline, List<ChainId> brokenOn) {
    for (var event : timeline.reversed()) {
      var legs = event.results();
      if (legs != null) {
        return legs.stream().filter(leg -> !brokenOn.contains(leg.chainId())).toList();
      }
    }
    return null;
  }

  private static XtReport report(ReportRow row, @Nullable List<EventReport> timeline) {
    var reason = XtReasons.fromJson(row.reason());
    // Omit the block of a rollup that permanently lost this xT's leg in a reorg. That block holds
    // only the other xTs of the bundle.
    var brokenOn =
        reason != null && reason.kind() == XtReason.Kind.BROKEN
            ? reason.chains()
            : List.<ChainId>of();
    var blocks = row.blocks().stream().filter(each -> !brokenOn.contains(each.chainId())).toList();
    var legs =
        row.request() != null && row.columns().status().wasCommitted()
            ? XtSubmission.of(XtRow.request(row.request())).transactions()
            : null;
    var isQueued = row.columns().status() == StatusName.QUEUED;
    return new XtReport(
        row.id(),
        row.binding(),
        row.columns().status(),
        requireNonNull(row.columns().attempts()),
        row.columns().slot(),
        row.columns().sequence(),
        row.columns().superblock(),
        row.columns().l1Transaction(),
        row.columns().hasEnded(),
        row.chains(),
        row.signers(),
        row.columns().status().wasCommitted() && !row.users().isEmpty() ? row.users() : null,
        row.queuedAt(),
        row.expiresAt(),
        isQueued ? row.covered() : null,
        (isQueued && row.covered() == null) ? true : null,
        row.replacedBy(),
        reason,
        blocks.isEmpty() ? null : blocks,
        legs,
        timeline != null && row.columns().status().wasCommitted()
            ? results(timeline, brokenOn)
            : null,
        row.bundles(),
        timeline);
  }
}
