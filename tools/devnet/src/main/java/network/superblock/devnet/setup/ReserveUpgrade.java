package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.client.XtSigner;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.clock.WallClock;

/**
 * Opens the reserves that a devnet from an earlier release lacks. The faucet's account funds them
 * with a tenth of the usual stock, which it can afford for eight rollups.
 *
 * <p>A reserve is funded before it is deployed, and only while its address holds nothing. So an
 * interrupted run can continue, and an existing reserve is never refilled.
 */
public final class ReserveUpgrade {

  private static final DevKey PAYER = Accounts.faucet();
  private static final Address BRIDGE = DevReserve.CONTRACTS.bridge();
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long CREATION_GAS = 2_000_000;
  private static final long CALL_GAS = 200_000;

  private final SuperblockClient network;

  private ReserveUpgrade(SuperblockClient network) {
    this.network = network;
  }

  /**
   * Opens reserves on a running network. A failure is only reported, and the next start retries.
   */
  public static void run(
      SuperblockClient network, List<DevReserve> missing, Consumer<String> progress) {
    progress.accept("opening %d reserves for ether and GOLD".formatted(missing.size()));
    var upgrade = new ReserveUpgrade(network);
    try {
      missing.stream().filter(upgrade::lacksWrappers).forEach(upgrade::bridgeWrappers);
      var sent = new LinkedHashMap<Hash32, NodeClient>();
      for (var reserve : missing) {
        var rollup = network.rollup(reserve.chain());
        deploy(rollup, reserve).forEach(hash -> sent.put(hash, rollup));
      }
      sent.forEach((hash, rollup) -> rollup.awaitSuccess(hash));
    } catch (ApiException | NodeException | XtException e) {
      progress.accept(
          "some reserves are missing, and the next start tries again: " + e.getMessage());
    }
  }

  private boolean lacksWrappers(DevReserve reserve) {
    var rollup = network.rollup(reserve.chain());
    return rollup.codeAt(reserve.wrapper()).isEmpty()
        || rollup.read(reserve.wrapper(), TokenContract.balanceOf(reserve.address())).signum() == 0;
  }

  /** Sends a reserve its wrappers. Only one transaction of a leg may call the other rollup. */
  private void bridgeWrappers(DevReserve reserve) {
    var from = PAYER.address();
    var stock = stockOf(reserve);
    var calls = new ArrayList<UnsignedCall>();
    if (!reserve.isEther()) {
      calls.add(UnsignedCall.of(from, reserve.token(), TokenContract.approve(BRIDGE, stock)));
    }
    var send = BridgeContract.send(reserve.chain(), reserve.token(), stock, reserve.address());
    var value = reserve.isEther() ? new Wei(stock) : Wei.ZERO;
    calls.add(UnsignedCall.of(from, BRIDGE, send).withValue(value));
    var xt = new UnsignedXt(List.of(new UnsignedLeg(reserve.peer(), calls)), null, from);
    var signer =
        new XtSigner(ChainSetup.ON_ROLLUPS.mailbox(), List.of(PAYER.signingKey()), new WallClock())
            .allowingUnsafeAlone();
    var prepared = network.withBackOff(() -> network.xts().prepare(xt));
    network.submitAndWait(signer.sign(xt, prepared), StatusName.INCLUDED, TIMEOUT);
  }

  /** Sends the transactions that complete a reserve, without waiting for their block. */
  private static List<Hash32> deploy(NodeClient rollup, DevReserve reserve) {
    var sent = new ArrayList<Hash32>();
    for (var token : List.of(reserve.token(), reserve.wrapper())) {
      var book = rollup.read(BRIDGE, BridgeContract.bookOf(reserve.peer(), token));
      if (book.limit().equals(BridgeContract.NO_LIMIT)) {
        var limit = BridgeContract.setHourlyLimit(reserve.peer(), token, DevReserve.HOURLY_LIMIT);
        sent.add(send(rollup, Accounts.owner(), BRIDGE, Wei.ZERO, limit, CALL_GAS));
      }
    }
    var at = reserve.address();
    if (reserve.isEther() && rollup.balance(at).equals(Wei.ZERO)) {
      sent.add(send(rollup, PAYER, at, new Wei(stockOf(reserve)), Bytes.EMPTY, CALL_GAS));
    }
    if (!reserve.isEther()
        && rollup.read(reserve.token(), TokenContract.balanceOf(at)).signum() == 0) {
      var transfer = TokenContract.transfer(at, stockOf(reserve));
      sent.add(send(rollup, PAYER, reserve.token(), Wei.ZERO, transfer, CALL_GAS));
    }
    sent.add(
        send(rollup, PAYER, Create2Deployer.ADDRESS, Wei.ZERO, reserve.deployment(), CREATION_GAS));
    return sent;
  }

  private static Hash32 send(
      NodeClient rollup, DevKey key, Address to, Wei value, Bytes data, long gas) {
    var body = DevKey.unsigned(rollup.nextNonce(key.address()), Optional.of(to), value, data, gas);
    return rollup.send(SignedTransaction.sign(body, key.signingKey(), rollup.chain()).raw());
  }

  private static BigInteger stockOf(DevReserve reserve) {
    return reserve.stock().divide(BigInteger.TEN);
  }
}
