package network.superblock.xtqueue.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A rollup's node may return any trace. */
class CallFrameTest {

  private static final ChainId CHAIN = new ChainId(1);

  private final CallFrame.Reader reader = new CallFrame.Reader();

  @Test
  void allTransactionsShareTheLimitOnCalls() {
    var first = reader.read(CHAIN, callWith(1_499, call()));
    var second = reader.read(CHAIN, callWith(1_499, call()));

    assertThat(first.isComplete()).isTrue();
    assertThat(second.isComplete()).isFalse();
    assertThat(second.withInnerCalls()).hasSize(CallFrame.Reader.MAX_STEPS - 1_500);
  }

  @Test
  void readingStopsAtTheLimitOnBytes() {
    var large = call().put("output", "0x" + "00".repeat(CallFrame.Reader.MAX_BYTES / 4));

    assertThat(reader.read(CHAIN, callWith(100, large)).calls()).hasSize(4);
    assertThat(reader.isFull()).isTrue();
  }

  @Test
  void aHugeNumberIsRefused() {
    assertThatThrownBy(() -> reader.read(CHAIN, call().put("value", "0x" + "f".repeat(65))))
        .isInstanceOf(MalformedResponseException.class);
  }

  private static ObjectNode call() {
    return JsonMapper.shared().createObjectNode().put("from", "0x" + "11".repeat(20));
  }

  private static ObjectNode callWith(int count, ObjectNode inner) {
    var call = call();
    call.putArray("calls").addAll(Collections.nCopies(count, inner));
    return call;
  }
}
