package network.superblock.bench.network;

import java.net.URI;
import java.time.Duration;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.protocol.message.XtRequest;
import org.springframework.http.HttpStatus;

/** Sends the xTs of a load to the queue. */
public final class Submissions {

  private static final Duration TO_ANSWER = Duration.ofSeconds(10);

  private Submissions() {}

  /** Returns a client that has made its first call, so that nobody times its class loading. */
  public static SuperblockClient connect(URI queue) {
    var client = new SuperblockClient(queue).withTimeout(TO_ANSWER);
    client.xts().admission();
    return client;
  }

  /** Says whether this call has queued the xT. It still throws if no answer comes. */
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
