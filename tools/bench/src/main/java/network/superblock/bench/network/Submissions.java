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

  /** Returns a warmed-up client, so that measurements exclude class loading. */
  public static SuperblockClient connect(URI queue) {
    var client = new SuperblockClient(queue).withTimeout(RESPONSE_TIMEOUT);
    client.xts().admission();
    return client;
  }

  /** Returns true if this call queued the xT. Throws if the queue does not respond. */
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
