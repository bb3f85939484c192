package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * Deploys and funds a rollup's reserves on the temporary anvil that builds its genesis state. Each
 * two rollups start as if they had bridged the same amounts to each other's reserves, so the
 * wrappers are fully backed.
 */
final class GenesisReserves {

  private static final Address OWNER = Accounts.owner().address();
  private static final Address BRIDGE = DevReserve.CONTRACTS.bridge();
  private static final Address ROUTER = CallRouterContract.address(ChainSetup.ON_ROLLUPS.mailbox());
  private static final long GAS = 2_000_000;

  private final NodeClient anvil;
  private final List<Hash32> pending = new ArrayList<>();

  private GenesisReserves(NodeClient anvil) {
    this.anvil = anvil;
  }

  /** Returns the GOLD that the owner needs for these reserves, and to back the peers' wrappers. */
  static BigInteger goldFor(List<DevReserve> reserves) {
    return reserves.stream()
        .filter(it -> !it.isEther())
        .map(it -> it.stock().shiftLeft(1))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /** Opens the reserves, and returns the new accounts. The bridge and GOLD must exist. */
  static List<Address> open(NodeClient anvil, List<DevReserve> reserves) {
    anvil.call("evm_setAutomine", false);
    anvil.call("anvil_autoImpersonateAccount", true);
    anvil.call("anvil_setBalance", OWNER.toString(), "0x" + "f".repeat(24));
    Accounts.fund(anvil, DevReserve.FUNDER.address());

    var setup = new GenesisReserves(anvil);
    reserves.forEach(setup::receiveWrappers);
    setup.mine();
    reserves.forEach(setup::deploy);
    setup.mine();
    // No xT runs here, so replace the router with code that drops the bridge's messages.
    var router = anvil.codeAt(ROUTER);
    anvil.call("anvil_setCode", ROUTER.toString(), ChainSetup.STOP);
    reserves.forEach(setup::fund);
    setup.mine();
    anvil.call("anvil_setCode", ROUTER.toString(), router.toString());
    Accounts.fund(anvil, OWNER);

    var accounts = new ArrayList<>(List.of(DevReserve.FUNDER.address()));
    reserves.forEach(it -> accounts.addAll(List.of(it.address(), it.wrapper())));
    return accounts;
  }

  private void receiveWrappers(DevReserve reserve) {
    var proxy = anvil.read(ROUTER, CallRouterContract.proxyOf(reserve.peer(), BRIDGE));
    Accounts.fund(anvil, proxy);
    var calls =
        BridgeContract.firstTransferFrom(
            reserve.peer(),
            reserve.token(),
            reserve.isEther() ? "Ether" : "Gold",
            reserve.isEther() ? "ETH" : "GOLD",
            reserve.stock(),
            reserve.address());
    calls.forEach(call -> send(proxy, Optional.of(BRIDGE), BigInteger.ZERO, call));
  }

  private void deploy(DevReserve reserve) {
    if (reserve.address().equals(EtherReserve.ADDRESS)) {
      send(DevReserve.FUNDER.address(), Optional.empty(), BigInteger.ZERO, reserve.creation());
    } else {
      call(Create2Deployer.ADDRESS, reserve.deployment());
    }
  }

  /** Pays the reserve its local token, and locks as much for the peer's reserve. */
  private void fund(DevReserve reserve) {
    var stock = reserve.stock();
    var lock = BridgeContract.send(reserve.peer(), reserve.token(), stock, reserve.address());
    if (reserve.isEther()) {
      send(OWNER, Optional.of(reserve.address()), stock, Bytes.EMPTY);
      send(OWNER, Optional.of(BRIDGE), stock, lock);
    } else {
      call(reserve.token(), TokenContract.transfer(reserve.address(), stock));
      call(reserve.token(), TokenContract.approve(BRIDGE, stock));
      call(BRIDGE, lock);
    }
    for (var token : List.of(reserve.token(), reserve.wrapper())) {
      call(BRIDGE, BridgeContract.setHourlyLimit(reserve.peer(), token, DevReserve.HOURLY_LIMIT));
    }
  }

  private void call(Address contract, Bytes input) {
    send(OWNER, Optional.of(contract), BigInteger.ZERO, input);
  }

  private void send(Address from, Optional<Address> to, BigInteger value, Bytes data) {
    var transaction = new HashMap<String, String>();
    transaction.put("from", from.toString());
    to.ifPresent(it -> transaction.put("to", it.toString()));
    transaction.put("value", "0x" + value.toString(16));
    transaction.put("data", data.toString());
    transaction.put("gas", "0x" + Long.toHexString(GAS));
    pending.add(Hash32.fromHex(anvil.call("eth_sendTransaction", transaction).asString()));
  }

  private void mine() {
    anvil.call("evm_mine");
    pending.forEach(anvil::awaitSuccess);
    pending.clear();
  }
}
