package network.superblock.sequencer.l1;

import static network.superblock.testkit.TestL1.OWNER;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.clients.l1.L1Client;
import network.superblock.contracts.SettlementContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.superblock.BlocksTree;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;

/** A real L1 on which the test publishes and rolls back. Each transaction gets its own block. */
public final class TestSettlement implements AutoCloseable {

  /**
   * The contract of EIP-2935 gains a storage slot with each block, which makes each block of anvil
   * slower than the last. This L1 runs without it, so that a test can mine a whole day.
   */
  private static final String BLOCK_HASH_HISTORY = "0x0000f90827f1c53a10cb7a02335b175320002935";

  private final TestL1 l1;
  private final JsonRpcClient rpc;
  private final Address address;
  private long slot;

  public TestSettlement(ChainId... chains) {
    var anchor = new BlockRef(new BlockNumber(0), TestNetwork.GENESIS_HASH);
    var rollups = Stream.of(chains).map(it -> TestNetwork.rollup(it, anchor, TestNetwork.MAILBOX));
    this.l1 = TestL1.start(List.of(), rollups.toList());
    this.rpc = JsonRpcClient.of(l1.url());
    rpc.call("anvil_setCode", BLOCK_HASH_HISTORY, "0x");
    this.address = deploy(l1.registry());
  }

  public TestL1 chain() {
    return l1;
  }

  public Address address() {
    return address;
  }

  Address deploy(Address registry) {
    return l1.deploy(
        SettlementContract.creation(
            OWNER, OWNER, TestNetwork.GENESIS_HASH, registry, TestNetwork.ID));
  }

  /** Publishes the next superblock, with one head that the rollup's sequencer has signed. */
  public void publish(ChainId chain, BlockRef block) {
    var last = new L1Client(rpc).read(address, SettlementContract.head()).number();
    l1.callAsOwner(address, publicationAfter(last.value(), chain, block));
  }

  Bytes publicationAfter(long superblock, ChainId chain, BlockRef block) {
    var number = new SuperblockNumber(superblock);
    var parent = new L1Client(rpc).read(address, SettlementContract.superblock(number)).hash();
    var root = BlocksTree.of(new TreeMap<>(Map.of(chain, block))).root();
    var header = new SuperblockHeader(number.next(), new Slot(++slot), parent, root, Hash32.ZERO);
    var head = new ChainHead(block.number(), block.hash(), Instant.EPOCH, MailboxRoots.EMPTY);
    var heads = new TreeMap<>(Map.of(chain, TestNetwork.signed(chain, head)));
    return SettlementContract.publish(Publication.of(header, heads));
  }

  public void rollBackTo(long lastValid) {
    l1.callAsOwner(address, SettlementContract.rollBack(new SuperblockNumber(lastValid)));
  }

  void inOneBlock(Bytes first, Bytes second) {
    rpc.call(
        "eth_sendTransaction",
        Map.of(
            "from", OWNER.toString(),
            "to", address.toString(),
            "data", first.toString(),
            "gas", "0x100000"));
    l1.callAsOwner(address, second);
  }

  public void mine(int blocks) {
    rpc.call("anvil_mine", blocks);
  }

  /** Replaces the last blocks by empty ones. */
  public void reorg(int depth) {
    rpc.call("anvil_reorg", depth, List.of());
  }

  /** Drops the last blocks, so that the node looks like one that lags. */
  void loseBlocks(int count) {
    rpc.call("anvil_rollback", count);
  }

  @Override
  public void close() {
    l1.close();
  }
}
