package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/**
 * The state of an xT that the queue has accepted.
 *
 * @param xtId names the xT in {@code /api/v1/xts}
 * @param timeline its events, oldest first, with its results or the reason for its failure; only
 *     after a wait
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SubmissionReport(XtId xtId, StatusName status, @Nullable List<EventReport> timeline) {

  /** Returns the latest receipts of each leg, if the timeline has any. */
  public Optional<List<LegReport>> results() {
    return Objects.requireNonNullElse(timeline, List.<EventReport>of()).reversed().stream()
        .map(EventReport::results)
        .filter(Objects::nonNull)
        .findFirst();
  }
}
