package network.superblock.cli.doctor;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.api.slot.RollupReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.xt.XtProgress;
import network.superblock.client.XtException;
import network.superblock.client.XtSigner;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;

/**
 * The test xT that {@code doctor --send-xt} submits. On each rollup, the sender sends zero ether to
 * itself, so no contract is needed.
 */
final class TestXt {

  static final String SUBJECT = "the test xT";

  /** The most legs in {@code doctor}'s test xT, so that it stays cheap on a large network. */
  private static final int MAX_ROLLUPS = 8;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final NamedService queue;
  private final SigningKey key;
  private final Wei maxFee;
  private final Consumer<String> progress;

  TestXt(NamedService queue, SigningKey key, Wei maxFee, Consumer<String> progress) {
    this.queue = queue;
    this.key = key;
    this.maxFee = maxFee;
    this.progress = progress;
  }

  /**
   * Submits the {@code doctor} command's test xT, and returns its id.
   *
   * @throws RefusedException if the sender lacks ether, or the queue rejects the xT
   * @throws XtException if the xT would not commit, or the SDK refuses to sign it
   */
  XtId submit() {
    var rollups = fundedRollups();
    var chains = rollups.stream().map(RollupReport::chainId).toList();
    if (chains.size() < 2) {
      throw new RefusedException(
          "an xT needs two active rollups on which %s has ether, but it has ether on %s. Fund it"
              .formatted(key.address(), chains.isEmpty() ? "none" : "only " + chains.getFirst()));
    }
    // The test xT moves no funds. So it is safe to trust the mailbox address that the API reports,
    // and to sign legs that could also execute outside the xT.
    var signer =
        new XtSigner(rollups.getFirst().mailbox(), List.of(key), queue.clockOf(chains.getFirst()))
            .withMaxFee(maxFee)
            .allowingUnsafeAlone();
    var id = queue.callWithLongTimeout(client -> client.send(calls(chains), signer));
    progress.accept("Submitted xT %s on the rollups %s".formatted(id, chains));
    return id;
  }

  /** Waits until the xT reaches {@code goal}, retrying while a service is unavailable. */
  Finding follow(XtId id, StatusName goal, Duration limit) {
    var tracker = new XtProgress(progress);
    var subject = SUBJECT + " " + id;
    try {
      var report = queue.callWithLongTimeout(client -> client.waitFor(id, goal, limit, tracker));
      return Finding.good(subject, "is " + report.status());
    } catch (XtException | RefusedException | UnreachableException e) {
      var advice =
          e instanceof XtException.TimedOut
              ? "give it more time with --xt-wait, or read its history with superblock xt get; "
              : "";
      return Finding.bad(
          subject, "is %s, not %s".formatted(tracker.last(), goal), advice + e.getMessage());
    }
  }

  private List<RollupReport> fundedRollups() {
    return new NamedService("slot-service", queue.url())
        .call(client -> client.slots().registry()).rollups().stream()
            .filter(rollup -> rollup.inCurrentSlot() && hasEther(rollup.chainId()))
            .limit(MAX_ROLLUPS)
            .toList();
  }

  private boolean hasEther(ChainId chain) {
    try {
      var node = queue.call(client -> client.rollup(chain));
      return !node.balance(key.address()).equals(Wei.ZERO);
    } catch (NodeException _) {
      progress.accept("Rollup %s does not respond at /rpc/%s: left out".formatted(chain, chain));
      return false;
    }
  }

  /** Builds a test xT in which the sender calls itself. Random calldata makes it unique. */
  private UnsignedXt calls(List<ChainId> chains) {
    var data = Bytes.fromHex(HexFormat.of().toHexDigits(RANDOM.nextLong()));
    var calls = List.of(UnsignedXt.UnsignedCall.of(key.address(), key.address(), data));
    var legs = chains.stream().map(chain -> new UnsignedXt.UnsignedLeg(chain, calls));
    return new UnsignedXt(legs.toList(), null, null);
  }
}
