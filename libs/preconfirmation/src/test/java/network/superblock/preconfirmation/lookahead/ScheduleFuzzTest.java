package network.superblock.preconfirmation.lookahead;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import network.superblock.libp2p.wire.Mutations;
import network.superblock.libp2p.wire.ProtocolViolation;
import org.junit.jupiter.api.Test;

/** Whatever a schedule's source sends is read or refused. */
class ScheduleFuzzTest {

  private static final String WINDOWS =
      """
      {"turns": [
        {"start": 10, "end": 20, "signer": "0x3000000000000000000000000000000000000002"},
        {"start": 20, "end": 30, "signer": null}],
       "lastEventId": "7"}
      """;

  @Test
  void documentsSurviveAnything() {
    Mutations.fuzz(
        bytes -> {
          try {
            ScheduleDocument.parse(new String(bytes, UTF_8)).applyTo(new ScheduledLookahead(10));
          } catch (IllegalArgumentException e) {
            throw new ProtocolViolation(String.valueOf(e.getMessage()));
          }
        },
        WINDOWS.getBytes(UTF_8));
  }

  @Test
  void eventsSurviveAnything() {
    var stream = ": hello\n\nid: 8\r\ndata: a\r\ndata:b\r\n\r\ndata: c\n\n".getBytes(UTF_8);
    Mutations.fuzz(
        bytes -> {
          var reader = new EventReader(event -> assertThat(event).endsWith("\n"), 40);
          reader.onNext(List.of(ByteBuffer.wrap(bytes)));
          reader.onComplete();
          var end = reader.getBody().toCompletableFuture();
          if (end.isCompletedExceptionally()) {
            throw new ProtocolViolation(String.valueOf(end.exceptionNow().getMessage()));
          }
        },
        stream);
  }
}
