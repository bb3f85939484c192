package network.superblock.bench.decision;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.slot.ActiveRollupSource;
import network.superblock.protocol.slot.ActiveRollups;

/** Holds a key for each participant, in place of the registry on L1. */
final class Participants {

  static final NetworkId NETWORK = new NetworkId("bench");
  static final Sender.Publisher PUBLISHER = new Sender.Publisher(Role.SLOT_SERVICE, "bench");
  static final Sender.Publisher QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "bench");
  static final Sender.Publisher STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "bench");

  static final List<ChainId> CHAINS = List.of(new ChainId(1), new ChainId(2));
  private static final Map<Sender, Set<Address>> ADDRESSES = new ConcurrentHashMap<>();

  private Participants() {}

  static SigningKey keyOf(Sender sender) {
    return SigningKey.fromHex(hash(sender.id()).toString());
  }

  static EnvelopeSigner signerOf(Sender sender) {
    return new EnvelopeSigner(NETWORK, sender, keyOf(sender));
  }

  static SenderKeys keys() {
    return sender -> ADDRESSES.computeIfAbsent(sender, each -> Set.of(keyOf(each).address()));
  }

  static KeyRing keyRing() {
    return new KeyRing() {
      @Override
      public SenderKeys since(long l1Block) {
        return keys();
      }

      @Override
      public void refresh() {}
    };
  }

  static ActiveRollupSource rollups() {
    var anchors = new TreeMap<ChainId, BlockRef>();
    for (var chain : CHAINS) {
      anchors.put(chain, block(chain, 0));
    }
    var active = new ActiveRollups(new L1BlockRef(1, Hash32.ZERO), anchors);
    return _ -> Optional.of(active);
  }

  /** Makes up a block that exists only in messages. */
  static BlockRef block(ChainId chain, long number) {
    return new BlockRef(new BlockNumber(number), hash("block %d of %s".formatted(number, chain)));
  }

  private static Hash32 hash(String text) {
    return Hash32.of(Keccak256.hash(text.getBytes(UTF_8)));
  }
}
