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
 * Serializes the sequencer's forkchoiceUpdated calls with op-node's, and drops those whose head is
 * not op-node's. Every block build starts with such a call, and a late one would move the execution
 * client back to an old block. Thread-safe.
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

  /** Forwards op-node's forkchoiceUpdated to the execution client, one such call at a time. */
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

  /** Runs calls that may move the execution client's head, locking out other fork choices. */
  void runLocked(Runnable calls) {
    lock.lock();
    try {
      calls.run();
    } finally {
      lock.unlock();
    }
  }

  /** Intercepts the sequencer's Engine API calls, to serialize its fork choices with op-node's. */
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

  /** Finds one of op-node's recent block build requests by its payload id. */
  synchronized Optional<Job> job(String id) {
    return jobs.stream().filter(job -> job.id().equals(id)).findFirst();
  }

  /**
   * Forgets the block builds that op-node has started. This keeps a restarted sequencer from
   * claiming the sequencer role until op-node asks it for a new block.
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
   * Creates the error response for the sequencer's own forkchoiceUpdated with a stale head. Unlike
   * an exception, a response is neither retried nor counted by the circuit breaker.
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
