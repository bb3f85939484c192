package network.superblock.messages.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding.Decoded;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How large the start of a slot grows: it carries the ledger. */
class StartSlotSizeTest {

  private static final Sender SENDER = Sender.parse("slot-service/a");
  private static final int CHAINS = 1_000;
  private static final Instant BLOCK_TIME = Instant.ofEpochSecond(1_800_000_000);
  private static final HeadSignature SIGNED =
      new HeadSignature(1, Hash32.ZERO, Bytes.of(new byte[64]));

  /** The sizes that docs/spec/messages.md names. */
  @ParameterizedTest
  @CsvSource({"0, 0, 410000", "13, 0, 1410000", "60, 0, 5260000", "13, 20000, 4310000"})
  void fitsItsTopicWithAThousandChains(int pairsOfAChain, int unsettled, int atMost) {
    var start = start(pairsOfAChain, unsettled);
    var bytes = MessageCodec.encode(SENDER, start);

    assertThat(bytes.size()).isBetween(atMost * 9 / 10, atMost);
    assertThat(bytes.size()).isLessThan(Topic.SLOT.maxMessageBytes());
    assertThat(MessageCodec.decode(bytes)).isEqualTo(new Decoded(SENDER, start));
  }

  private static StartSlot start(int pairsOfAChain, int unsettled) {
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    var outstanding = new TreeMap<ChainId, SortedMap<InstanceId, Hash32>>();
    for (var i = 0; i < unsettled; i++) {
      var instance = new InstanceId(new Slot(1_000_000), new SequenceNumber(i));
      var participants = new TreeSet<>(List.of(chain(i % CHAINS), chain((i + 1) % CHAINS)));
      xts.put(instance, new CommittedBundle(List.of(new XtId(hash("xt", i, 0))), participants));
      for (var chain : participants) {
        outstanding
            .computeIfAbsent(chain, _ -> new TreeMap<>())
            .put(instance, hash("candidate", i, (int) chain.value()));
      }
    }
    var rollups = new TreeMap<ChainId, RollupLedger>();
    var heads = new TreeMap<ChainId, BlockRef>();
    for (var i = 0; i < CHAINS; i++) {
      var number = new BlockNumber(1_000_000 + i);
      var settled =
          new ChainHead(number, hash("block", i, 0), BLOCK_TIME, mailbox(i, pairsOfAChain), SIGNED);
      var accepted =
          new ChainHead(number.next(), hash("block", i, 1), BLOCK_TIME, MailboxRoots.EMPTY, SIGNED);
      heads.put(chain(i), accepted.ref());
      rollups.put(
          chain(i),
          new RollupLedger(
              new BlockRef(new BlockNumber(0), hash("genesis", i, 0)),
              Membership.ACTIVE,
              settled,
              new TreeMap<>(Map.of(new Slot(1_000_000), accepted)),
              outstanding.getOrDefault(chain(i), new TreeMap<>()),
              0));
    }
    var ledger =
        new Ledger(
            new SuperblockNumber(1_000_000),
            hash("superblock", 0, 0),
            new Slot(999_998),
            new Slot(1_000_000),
            new Slot(999_999),
            rollups,
            xts);
    return new StartSlot(
        new SlotOpening(
            new Slot(1_000_001),
            SlotOpening.VERSION,
            heads,
            new L1BlockRef(19_000_000, hash("l1", 0, 0)),
            InputOffsets.NONE,
            ledger));
  }

  private static MailboxRoots mailbox(int chain, int pairs) {
    var roots = new TreeMap<ChainId, PairRoots>();
    IntStream.rangeClosed(1, pairs)
        .forEach(step ->
            roots.put(
                chain((chain + step) % CHAINS),
                new PairRoots(hash("inbox", chain, step), hash("outbox", chain, step))));
    return new MailboxRoots(roots);
  }

  private static ChainId chain(int i) {
    return new ChainId(70_000 + i);
  }

  private static Hash32 hash(String what, int one, int other) {
    return Hash32.of(Keccak256.hash((what + one + "/" + other).getBytes(UTF_8)));
  }
}
