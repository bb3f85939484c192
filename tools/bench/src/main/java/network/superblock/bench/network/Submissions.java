package network.superblock.bench.network;

import java.net.URI;
import java.time.Duration;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.protocol.message.XtRequest;
import org.springframework.http.HttpStatus;

/** Submits a load test's xTs to the queue. */
public final class Submissions {

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  private Submissions() {}

  /** Returns a warmed-up client of the queue's API, so that benchmarks exclude class loading. */
  public static SuperblockClient connect(URI queue) {
    var client = new SuperblockClient(queue).withTimeout(RESPONSE_TIMEOUT);
    client.xts().admission();
    return client;
  }

  /** Submits an xT, and returns true if it was newly queued. Throws if the queue is down. */
  public static boolean tryToSubmit(SuperblockClient queue, XtRequest xt) {
    try {
      return queue
          .xts()
          .submit(XtSubmission.of(xt))
          .getStatusCode()
          .isSameCodeAs(HttpStatus.ACCEPTED);
    } catch (ApiException.Refused _) {
      return false;
    }
  }
}
