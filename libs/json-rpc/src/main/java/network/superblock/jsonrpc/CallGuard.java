package network.superblock.jsonrpc;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Decides whether to retry a JSON-RPC call, and what to throw if the node never responds. */
public interface CallGuard {

  /** Never retries an RPC call. Throws {@link UncheckedIOException} if there is no response. */
  CallGuard NONE =
      new CallGuard() {
        @Override
        public <T> T call(Kind kind, String method, Attempt<T> attempt) {
          try {
            return attempt.run();
          } catch (IOException e) {
            throw new UncheckedIOException(method + " got no response", e);
          }
        }
      };

  enum Kind {
    /** The call is read-only or idempotent, so it may be retried. */
    IDEMPOTENT,
    /** The call must not be repeated. If no response comes, it may still have run. */
    ONCE,
    /**
     * A request forwarded from a user. The user may be to blame if it fails, so it does not count
     * toward the node's circuit breaker.
     */
    FORWARDED
  }

  /** One request to the node, without retries. */
  interface Attempt<T> {
    T run() throws IOException;
  }

  <T> T call(Kind kind, String method, Attempt<T> attempt);
}
