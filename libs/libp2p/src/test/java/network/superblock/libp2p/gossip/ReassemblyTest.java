package network.superblock.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReassemblyTest {

  private final ReassemblyBudget reassembly = new ReassemblyBudget(100);
  private final List<String> thrownOut = new ArrayList<>();
  private final ReassemblyBudget.FrameReceiver hoarder = receiver("hoarder");
  private final ReassemblyBudget.FrameReceiver honest = receiver("honest");

  @Test
  void theFirstToBeginGoesNotWhoTipsTheBudget() {
    reassembly.hold(hoarder, 40);
    reassembly.hold(honest, 60);
    reassembly.hold(hoarder, 40);
    assertThat(thrownOut).isEmpty();
    reassembly.hold(honest, 70);
    assertThat(thrownOut).containsExactly("hoarder");
    reassembly.release(hoarder);
    reassembly.hold(honest, 100);
    assertThat(thrownOut).containsExactly("hoarder");
  }

  @Test
  void theNextFrameBeginsAnew() {
    reassembly.hold(honest, 60);
    reassembly.hold(hoarder, 40);
    reassembly.release(honest);
    reassembly.hold(honest, 70);
    assertThat(thrownOut).containsExactly("hoarder");
  }

  private ReassemblyBudget.FrameReceiver receiver(String name) {
    return _ -> thrownOut.add(name);
  }
}
