package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.opstack.OpClientIT.built;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.embedded.opstack.OpClientProgram;
import okhttp3.Interceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the code for op-reth tested on machines that lack that program. */
@Tag("acceptance")
class RethStandInIT extends OpRethContract {

  @Override
  OpClientProgram program() {
    return OpClientProgram.OP_GETH;
  }

  @Override
  Interceptor inBetween() {
    return new RethStandIn();
  }

  @Test
  void findsKarstsVersionOfGetPayloadAndTheOldOneAfterARewind() {
    var reth = new RethStandIn();
    var client = through(reth);

    for (var isKarst : List.of(false, true, true, false)) {
      reth.isKarst = isKarst;
      built(client.build(node.plan(), List.of()));
    }

    assertThat(reth.getPayloadVersions).containsExactly("V4", "V4", "V5", "V5", "V5", "V4");
  }
}
