package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import org.web3j.crypto.ContractUtils;

/**
 * Gives each of the first two rollups a liquidity reserve that swaps the other's wrapped ether for
 * native ether. Both start as if they had bridged the same amount to each other, so the wrapped
 * ether is fully backed.
 */
public final class EtherReserve {

  private static final DevKey FUNDER = DevKey.named("reserve funder");

  /**
   * The address, on both rollups, of the contract that swaps wrapped ether for native ether. The
   * SDK exports it as {@code devnetEtherReserve}.
   */
  public static final Address ADDRESS =
      Address.fromHex(
          ContractUtils.generateContractAddress(FUNDER.address().toString(), BigInteger.ZERO));

  private static final Address ETHER = Address.ZERO;
  private static final Wei STOCK = new Wei(BigInteger.TEN.pow(18 + 3));
  private static final long FEE_IN_MILLIONTHS = 500;
  private static final long GAS = 2_000_000;

  /** An hourly bridge limit too high to matter, set only so that {@code doctor} does not warn. */
  private static final BigInteger HOURLY_LIMIT = BigInteger.TEN.pow(18 + 6);

  private EtherReserve() {}

  /**
   * Deploys and funds the ether liquidity reserve on the temporary anvil that builds a rollup's
   * genesis state. The bridge must exist there. Returns the new accounts.
   */
  static List<Address> open(NodeClient anvil, Rollup rollup) {
    if (rollup.index() > 1) {
      return List.of();
    }
    var peer = Rollup.number(1 - rollup.index()).chain();
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox();
    var bridge = BridgeContract.address(mailbox);
    var proxy =
        anvil.read(CallRouterContract.address(mailbox), CallRouterContract.proxyOf(peer, bridge));
    Accounts.fund(anvil, proxy);
    anvil.call("anvil_impersonateAccount", proxy.toString());
    for (var call : BridgeContract.firstEtherFrom(peer, STOCK, ADDRESS)) {
      anvil.awaitSuccess(anvil.sendAs(proxy, Optional.of(bridge), call, GAS));
    }

    var wrapper = anvil.read(bridge, BridgeContract.wrapperOf(peer, ETHER));
    Accounts.fund(anvil, FUNDER.address());
    FUNDER.transact(
        anvil,
        Optional.empty(),
        ReserveContract.creation(wrapper, ETHER, FEE_IN_MILLIONTHS, FUNDER.address()),
        GAS);
    payStock(anvil, proxy, ADDRESS, Bytes.EMPTY);
    payStock(anvil, proxy, bridge, BridgeContract.fill(peer, ETHER, STOCK.amount()));
    for (var token : List.of(ETHER, wrapper)) {
      var limit = BridgeContract.setHourlyLimit(peer, token, HOURLY_LIMIT);
      Accounts.owner().transact(anvil, Optional.of(bridge), limit, GAS);
    }
    return List.of(wrapper, ADDRESS, FUNDER.address());
  }

  private static void payStock(NodeClient anvil, Address from, Address to, Bytes input) {
    var call =
        Map.of(
            "from",
            from.toString(),
            "to",
            to.toString(),
            "data",
            input.toString(),
            "value",
            "0x" + STOCK.amount().toString(16));
    anvil.awaitSuccess(Hash32.fromHex(anvil.call("eth_sendTransaction", call).asString()));
  }
}
