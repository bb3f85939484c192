package network.superblock.devnet.setup;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * One of the devnet's liquidity reserves. Each rollup has two for every other rollup: one exchanges
 * that rollup's wrapped ether for ether, and one its wrapped GOLD for the local GOLD.
 *
 * @param chain the rollup that has the reserve
 * @param peer the rollup whose token the wrapper stands for
 * @param token GOLD or ether, which have the same addresses on both rollups
 */
public record DevReserve(ChainId chain, ChainId peer, Address token, Address address) {

  static final DevKey FUNDER = DevKey.named("reserve funder");
  static final AppContracts CONTRACTS = AppContracts.newest(ChainSetup.ON_ROLLUPS.mailbox());

  /** An hourly bridge limit too high to matter, set only so that {@code doctor} does not warn. */
  static final BigInteger HOURLY_LIMIT = BigInteger.TEN.pow(18 + 9);

  private static final long FEE_IN_MILLIONTHS = 500;

  /** Returns the reserve on {@code chain} that exchanges the wrapper of a peer's GOLD. */
  public static DevReserve ofGold(ChainId chain, ChainId peer) {
    return of(chain, peer, ChainSetup.ON_ROLLUPS.token());
  }

  /** Lists the reserves in a rollup's genesis. A rollup that joins a running devnet has none. */
  public static List<DevReserve> inGenesisOf(Rollup rollup, int chains) {
    var reserves = new ArrayList<DevReserve>();
    for (var index = 0; index < chains && rollup.index() < chains; index++) {
      if (index != rollup.index()) {
        var peer = Rollup.number(index).chain();
        reserves.add(
            index < 2 && rollup.index() < 2
                ? new DevReserve(rollup.chain(), peer, Address.ZERO, EtherReserve.ADDRESS)
                : of(rollup.chain(), peer, Address.ZERO));
        reserves.add(ofGold(rollup.chain(), peer));
      }
    }
    return reserves;
  }

  /**
   * Lists the reserves that a running rollup has or gains. If an earlier release has created it,
   * {@link EtherReserve} belongs to an older bridge, and another reserve takes its place.
   */
  public static List<DevReserve> on(NodeClient node, Rollup rollup, int chains) {
    return inGenesisOf(rollup, chains).stream()
        .map(it -> it.isOutdatedOn(node) ? of(it.chain, it.peer, it.token) : it)
        .toList();
  }

  private static DevReserve of(ChainId chain, ChainId peer, Address token) {
    return new DevReserve(chain, peer, token, Create2Deployer.addressOf(creation(peer, token)));
  }

  private static Bytes creation(ChainId peer, Address token) {
    var wrapper = CONTRACTS.wrapperOf(peer, token);
    return ReserveContract.creation(wrapper, token, FEE_IN_MILLIONTHS, FUNDER.address());
  }

  private boolean isOutdatedOn(NodeClient node) {
    return address.equals(EtherReserve.ADDRESS)
        && (node.codeAt(address).isEmpty()
            || !node.read(address, ReserveContract.wrapper()).equals(wrapper()));
  }

  public Address wrapper() {
    return CONTRACTS.wrapperOf(peer, token);
  }

  boolean isEther() {
    return token.equals(Address.ZERO);
  }

  /** Returns how much of each of its tokens the reserve has in a new devnet. */
  public BigInteger stock() {
    return BigInteger.TEN.pow(isEther() ? 18 + 3 : 18 + 5);
  }

  Bytes creation() {
    return creation(peer, token);
  }

  /** Returns the calldata that makes the {@link Create2Deployer} deploy the reserve. */
  Bytes deployment() {
    return Create2Deployer.input(Hash32.ZERO, creation());
  }
}
