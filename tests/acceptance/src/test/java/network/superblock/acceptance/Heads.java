package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;

/** The number of each chain's last block in the superblocks up to one. */
record Heads(long a, long b) {

  private static final Heads GENESIS = new Heads(0, 0);

  long of(ChainId chain) {
    return chain.equals(A) ? a : b;
  }

  /** After each superblock, genesis first. */
  private static List<Heads> read(TestDevnet network) {
    var heads = new ArrayList<>(List.of(GENESIS));
    var last = network.superblocks().get("latest").number().value();
    for (var n = 1L; n <= last; n++) {
      heads.add(heads.getLast().after(network.superblock(n)));
    }
    return List.copyOf(heads);
  }

  /** The same, once all that is in the chains' blocks now is settled: an xT settles it. */
  static List<Heads> after(TestDevnet network) {
    var a = network.rollup(A).adoptedHeight();
    var b = network.rollup(B).adoptedHeight();
    var xt = network.send(Demo.PINGPONG, Accounts.user(Accounts.USERS - 1));
    assertThat(xt.end().status()).isEqualTo(FINALIZED);
    var heads = read(network);
    assertThat(heads.getLast().reach(a, b)).isTrue();
    return heads;
  }

  private boolean reach(long heightOfA, long heightOfB) {
    return a >= heightOfA && b >= heightOfB;
  }

  /** A chain that has no block in a superblock stays where it was. */
  private Heads after(SuperblockReport superblock) {
    var next = this;
    for (var block : superblock.blocks()) {
      var number = block.number().value();
      if (block.chainId().equals(A)) {
        next = new Heads(number, next.b);
      }
      if (block.chainId().equals(B)) {
        next = new Heads(next.a, number);
      }
    }
    return next;
  }
}
