package network.superblock.sequencer.proxy;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.Protocol;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;

/**
 * Serializes our fork choice calls with op-node's, and drops ours unless they name op-node's head.
 * Each of our builds starts with a fork choice, and a late one would move the client back to an old
 * parent. Thread-safe.
 */
final class ForkChoiceLock implements Interceptor {

  private static final int JOBS_KEPT = 16;

  private final ReentrantLock lock = new ReentrantLock(/* fair= */ true);
  private final UnknownForkDetector forks;
  private final Deque<Job> jobs = new ArrayDeque<>();
  private Optional<ForkChoice> latest = Optional.empty();

  /**
   * Whether the execution client's head is known. False after a fork choice call that did not
   * return VALID.
   */
  private boolean isHeadCertain;

  ForkChoiceLock(UnknownForkDetector forks) {
    this.forks = forks;
  }

  /** Forwards a fork choice of op-node under the lock, and returns the client's response. */
  EngineResponse forwardLocked(EngineCall call, Supplier<EngineResponse> forward) {
    lock.lock();
    try {
      doubtHead();
      var response = forward.get();
      ForkChoice.of(call, response, forks).ifPresent(this::note);
      return response;
    } finally {
      lock.unlock();
    }
  }

  /** Runs calls that may move the client's head, while no other fork choice runs. */
  void runLocked(Runnable calls) {
    lock.lock();
    try {
      calls.run();
    } finally {
      lock.unlock();
    }
  }

  /** Intercepts our own Engine API calls. Only a fork choice takes the lock. */
  @Override
  public Response intercept(Chain chain) throws IOException {
    var body = new Buffer();
    requireNonNull(chain.request().body()).writeTo(body);
    var call = new EngineCall(body.readByteArray());
    if (call.kind() != EngineCall.Kind.FORK_CHOICE) {
      return chain.proceed(chain.request());
    }
    var parent = call.json().at("/params/0/headBlockHash").asString("");
    lock.lock();
    try {
      return isHead(parent) ? chain.proceed(chain.request()) : dropped(chain, call);
    } finally {
      lock.unlock();
    }
  }

  synchronized Optional<ForkChoice> latest() {
    return latest;
  }

  /** Finds one of op-node's last jobs by its payload id. */
  synchronized Optional<Job> job(String id) {
    return jobs.stream().filter(job -> job.id().equals(id)).findFirst();
  }

  /**
   * Forgets op-node's block build jobs, so that a restarted sequencer claims the sequencer role
   * only once op-node starts a new build.
   */
  synchronized void forgetJobs() {
    jobs.clear();
    latest = latest.map(ForkChoice::withoutJob);
  }

  private synchronized void doubtHead() {
    isHeadCertain = false;
  }

  private synchronized void note(ForkChoice choice) {
    latest = Optional.of(latest.map(choice::after).orElse(choice));
    isHeadCertain = true;
    choice.job().ifPresent(jobs::addFirst);
    if (jobs.size() > JOBS_KEPT) {
      jobs.removeLast();
    }
  }

  private synchronized boolean isHead(String hash) {
    return isHeadCertain && latest.filter(it -> it.head().toString().equals(hash)).isPresent();
  }

  /**
   * Creates the error response for a fork choice of ours that is dropped. Unlike an exception, a
   * response is neither retried nor counted by the circuit breaker.
   */
  private static Response dropped(Chain chain, EngineCall call) {
    var response =
        EngineResponse.error(call, EngineResponse.SERVER_ERROR, "op-node has another head");
    return new Response.Builder()
        .request(chain.request())
        .protocol(Protocol.HTTP_1_1)
        .code(response.status())
        .message("OK")
        .body(ResponseBody.create(response.body(), MediaType.get(response.contentType())))
        .build();
  }
}
