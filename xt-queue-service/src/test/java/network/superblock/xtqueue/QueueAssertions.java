package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.Callable;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.SuperblockClient;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.ProblemAssertions;

/** The checks that many tests make of a queue's responses. */
final class QueueAssertions {

  private QueueAssertions() {}

  /** Submits an xT, and checks that this submission has put it into the queue. */
  static XtId assertQueued(SuperblockClient client, XtRequest xt) {
    assertThat(client.xts().submit(XtSubmission.of(xt)).getStatusCode().value()).isEqualTo(202);
    return xt.id();
  }

  /** Submits an xT, and checks that the queue had it already. */
  static StatusResponse assertKnown(SuperblockClient client, XtRequest xt) {
    var response = client.xts().submit(XtSubmission.of(xt));
    assertThat(response.getStatusCode().value()).isEqualTo(200);
    return requireNonNull(response.getBody());
  }

  /**
   * Waits until the xT has exactly this status. The client's {@code waitFor} takes any later one
   * too, so it could not see a reorg or a rollback take an xT back.
   */
  static void awaitStatus(SuperblockClient client, XtId xt, StatusName status) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(ProblemAssertions::isUnavailable)
        .until(() -> client.xts().get(xt).status(), status::equals);
  }

  /** Returns the names of what has happened to the xT, with spaces between them. */
  static String timeline(SuperblockClient client, XtId xt) {
    return requireNonNull(client.xts().get(xt).timeline()).stream()
        .map(EventReport::event)
        .collect(joining(" "));
  }

  /** Repeats a call while the service is unavailable, and returns its first result. */
  static <T> T onceAvailable(Callable<T> call) {
    return await()
        .atMost(TIMEOUT)
        .ignoreExceptionsMatching(ProblemAssertions::isUnavailable)
        .until(call, _ -> true);
  }
}
