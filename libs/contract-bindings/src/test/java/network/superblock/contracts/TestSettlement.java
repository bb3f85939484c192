package network.superblock.contracts;

import java.time.Instant;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.SuperblockHeader;

/** Rollups whose heads a settlement contract takes. They all have the same sequencer's key. */
final class TestSettlement {

  static final NetworkId NETWORK = new NetworkId("test");

  private static final SigningKey KEY = SigningKey.fromHex("46".repeat(32));

  private TestSettlement() {}

  /** Deploys a registry with these rollups, and returns its address. */
  static Address registry(TestChain l1, Collection<ChainId> chains) {
    var owner = l1.newAccount();
    var registry = l1.deploy(owner, RegistryContract.creation(owner));
    var anchor = new BlockRef(new BlockNumber(0), AbiWord.of(1));
    for (var chain : chains) {
      var rollup =
          new RegisteredRollup(
              chain,
              RollupKind.STANDALONE,
              owner,
              anchor,
              KEY.address(),
              owner,
              owner,
              "http://rollup",
              new Slot(1),
              true);
      l1.send(owner, registry, RegistryContract.register(rollup));
    }
    return registry;
  }

  static Publication signed(SuperblockHeader header, SortedMap<ChainId, BlockRef> blocks) {
    var heads = new TreeMap<ChainId, ChainHead>();
    var roots = MailboxRoots.EMPTY.hash();
    blocks.forEach((chain, block) ->
        heads.put(
            chain,
            new ChainHead(block.number(), block.hash(), Instant.EPOCH, MailboxRoots.EMPTY)
                .with(new HeadDomain(NETWORK).sign(chain, block, roots, 2, KEY))));
    return Publication.of(header, heads);
  }
}
