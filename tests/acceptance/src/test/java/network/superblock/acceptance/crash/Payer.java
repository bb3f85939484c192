package network.superblock.acceptance.crash;

import static network.superblock.acceptance.crash.Payment.PAYER;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Hash32;

/** Somebody who pays 20 times a second on one rollup, without waiting for the blocks. */
final class Payer implements AutoCloseable {

  private static final long INTERVAL_MILLIS = 50;
  private static final long GAS = 120_000;

  private final NodeClient sequencer;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final List<Hash32> sent = new CopyOnWriteArrayList<>();
  private final Future<?> paying;
  private long nonce;

  private Payer(NodeClient sequencer) {
    this.sequencer = sequencer;
    this.nonce = sequencer.nextNonce(PAYER.address());
    this.paying = thread.scheduleAtFixedRate(this::pay, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Pays until {@link #requireAllInBlocks} is called. */
  static Payer start(NodeClient sequencer) {
    return new Payer(sequencer);
  }

  private void pay() {
    var token = RollupDeployment.by(Accounts.owner().address()).token();
    var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
    sent.add(
        sequencer.send(PAYER.sign(sequencer.chain(), nonce, Optional.of(token), transfer, GAS)));
    nonce++;
  }

  /** How many payments the sequencer has taken. */
  int taken() {
    return sent.size();
  }

  /** Whether the payment that followed the first {@code taken} ones has a receipt now. */
  boolean hasReceiptAfter(int taken) {
    return sent.size() > taken && sequencer.blockOf(sent.get(taken)).isPresent();
  }

  /** Stops; every payment that the sequencer has taken is in a block, or gets there. */
  void requireAllInBlocks() {
    if (paying.isDone()) {
      throw new AssertionError("a payment was refused", paying.exceptionNow());
    }
    close();
    assertThat(sent).hasSizeGreaterThan(20);
    // The nonces are consecutive, so the last payment comes after all others.
    sequencer.awaitSuccess(sent.getLast());
  }

  @Override
  public void close() {
    thread.close();
  }
}
