package network.superblock.preconfirmation.lookahead;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * Parses an HTTP response of server-sent events, and tracks how long it has been idle. The response
 * body completes with {@code true} when the stream ends.
 */
final class EventReader implements BodySubscriber<Boolean> {

  private final Consumer<String> events;
  private final int maxEventBytes;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final StringBuilder data = new StringBuilder();
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();
  private Optional<Flow.Subscription> subscription = Optional.empty();
  private boolean isAfterReturn;
  private volatile long lastReceivedNanos = System.nanoTime();

  /** Creates a parser that passes each server-sent event to a callback. */
  EventReader(Consumer<String> events, int maxEventBytes) {
    this.events = events;
    this.maxEventBytes = maxEventBytes;
  }

  /** Returns the time since the event stream last received a byte. */
  Duration idleTime() {
    return Duration.ofNanos(System.nanoTime() - lastReceivedNanos);
  }

  @Override
  public CompletionStage<Boolean> getBody() {
    return end;
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = Optional.of(given);
    given.request(1);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    lastReceivedNanos = System.nanoTime();
    try {
      for (var buffer : buffers) {
        while (buffer.hasRemaining()) {
          take(buffer.get());
        }
      }
      subscription.ifPresent(more -> more.request(1));
    } catch (IOException | RuntimeException e) {
      subscription.ifPresent(Flow.Subscription::cancel);
      end.completeExceptionally(e);
    }
  }

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    end.complete(true);
  }

  /** Parses one byte of the event stream, whose lines end with CR, LF or CRLF. */
  private void take(byte next) throws IOException {
    var isSecond = isAfterReturn && next == '\n';
    isAfterReturn = next == '\r';
    if (isSecond) {
      return;
    }
    if (next == '\r' || next == '\n') {
      take(line.toString(StandardCharsets.UTF_8));
      line.reset();
    } else if (line.size() + data.length() < maxEventBytes) {
      line.write(next);
    } else {
      throw new IOException("an event has more than " + maxEventBytes + " bytes");
    }
  }

  private void take(String whole) {
    if (whole.isEmpty()) {
      if (!data.isEmpty()) {
        events.accept(data.toString());
      }
      data.setLength(0);
    } else if (whole.startsWith("data:")) {
      var value = whole.substring("data:".length());
      data.append(value.startsWith(" ") ? value.substring(1) : value).append('\n');
    }
  }
}
