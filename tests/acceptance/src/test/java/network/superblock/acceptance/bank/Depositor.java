package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Wei;

/** Deposits ether through the portal of each OP rollup, in every other block of L1. */
final class Depositor implements AutoCloseable {

  private static final Address RECEIVER = DevKey.named("receiver of deposits").address();

  private final List<OpChain> chains;
  private final AtomicLong rounds = new AtomicLong();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> depositing;

  Depositor(List<OpChain> chains) {
    this.chains = chains;
    this.depositing =
        thread.scheduleWithFixedDelay(
            this::deposit, 0, 2 * OpChain.L1_INTERVAL.toSeconds(), TimeUnit.SECONDS);
  }

  private void deposit() {
    chains.forEach(it -> it.deposit(RECEIVER, Wei.of(1), 100_000, Bytes.EMPTY));
    rounds.incrementAndGet();
  }

  /** Call it after {@link #close}. */
  void assertEachHasArrivedOnce() {
    assertThat(depositing).as("no deposit has failed").isCancelled();
    assertThat(chains)
        .allSatisfy(it ->
            assertThat(new NodeClient(it.client().node().rpc()).balance(RECEIVER))
                .isEqualTo(Wei.of(rounds.get())));
  }

  @Override
  public void close() {
    thread.close();
  }
}
