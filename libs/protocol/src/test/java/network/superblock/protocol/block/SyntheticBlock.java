package network.superblock.protocol.block;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.trie.NaiveTrie;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.PatriciaTrie;
import network.superblock.ethereum.trie.StorageTrie;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;
import network.superblock.protocol.message.block.ChainHead;

/**
 * A block and its evidence, consistent in itself whatever a test sets here. Unless a test corrupts
 * it, it is what a truthful sequencer sends.
 */
public final class SyntheticBlock {

  public static final ChainId CHAIN = new ChainId(77777);
  public static final ChainId PEER = new ChainId(88888);
  public static final ChainId THIRD = new ChainId(99999);
  public static final Address MAILBOX = new Address(Vectors.value(1, 20));
  public static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          Instant.ofEpochSecond(1_700_000_004),
          Duration.ofSeconds(12),
          Duration.ofSeconds(8),
          Duration.ofSeconds(3));

  public final ChainId chain;
  public BlockNumber number;
  public Hash32 parentHash;
  public Instant timestamp;
  public Slot slot;
  public List<XtId> includedXts = new ArrayList<>();
  public List<Bytes> transactions = new ArrayList<>();
  public List<Bytes> receipts = new ArrayList<>();
  public NavigableSet<ChainId> provenPeers = new TreeSet<>();
  public SortedMap<ChainId, PairRoots> mailbox;
  public Address mailboxContract = MAILBOX;
  public Address provenContract = MAILBOX;
  Hash32 codeHash = Vectors.hash("code");
  public Bytes bloom = Bytes.of(new byte[256]);

  /** The evidence holds at most this many receipts. */
  public int shownReceipts = Integer.MAX_VALUE;

  /** How often the state says that this block has opened the mailbox. */
  public int begins;

  public boolean provesBegins;

  /** A client proves each slot of a missing account with no nodes. */
  public boolean hasStorage = true;

  public SyntheticBlock(ChainHead parent) {
    this(CHAIN, parent);
  }

  /** A block of nothing, a second after its parent. */
  public SyntheticBlock(ChainId chain, ChainHead parent) {
    this.chain = chain;
    number = parent.number().next();
    parentHash = parent.hash();
    timestamp = parent.timestamp().plusSeconds(1);
    slot = SCHEDULE.slotAt(timestamp);
    mailbox = new TreeMap<>(parent.mailbox().pairs());
  }

  /** Opens the mailbox for the xT and runs its leg, whose last transaction does this to it. */
  public SyntheticBlock holding(XtRequest xt, MailboxAccess... accesses) {
    var begun = MailboxEvent.Begun.of(xt, chain);
    add(transaction("begin " + xt.id()), Receipts.success(begun.toLog(MAILBOX)));
    for (var peer : begun.partners()) {
      mailbox.put(peer, mailbox.getOrDefault(peer, PairRoots.NONE).begun(xt.id()));
    }
    for (var own : xt.transactionsOn(chain)) {
      add(own, Receipts.success());
    }
    var logs = Stream.of(accesses).map(Receipts::of).toArray(ContractLog[]::new);
    receipts.set(receipts.size() - 1, Receipts.success(logs));
    for (var access : accesses) {
      append(access);
    }
    includedXts.add(xt.id());
    provenPeers.addAll(begun.partners());
    return this;
  }

  public SyntheticBlock at(Instant time) {
    timestamp = time;
    slot = SCHEDULE.slotAt(time);
    return this;
  }

  /** Gives the mailbox's account the code with this hash. */
  public SyntheticBlock withCode(Hash32 hash) {
    codeHash = hash;
    return this;
  }

  /** Begins an OP rollup's block, whose L1 origin is older by this many seconds. */
  public SyntheticBlock withL1Depth(long seconds) {
    return add(l1Attributes(timestamp.minusSeconds(seconds)), Receipts.success());
  }

  /** Makes a first deposit that ends with the timestamp of the L1 origin. */
  public static Bytes l1Attributes(Instant origin) {
    var none = RlpString.EMPTY;
    var input = RlpString.of(Bytes.fromHex("%056x".formatted(origin.getEpochSecond())));
    var fields = RlpList.of(none, RlpString.of(Address.ZERO), none, none, none, none, none, input);
    return Bytes.of(Deposit.TYPE).concat(fields.encoded());
  }

  /** Closes the mailbox after the last xT. */
  public SyntheticBlock ended() {
    return add(transaction("end"), Receipts.success(Receipts.ended()));
  }

  public SyntheticBlock local(Bytes content) {
    return add(Bytes.fromHex("02").concat(content), Receipts.success());
  }

  public SyntheticBlock local(String name) {
    return add(transaction(name), Receipts.success());
  }

  public SyntheticBlock add(Bytes transaction, Bytes receipt) {
    transactions.add(transaction);
    receipts.add(receipt);
    return this;
  }

  private void append(MailboxAccess access) {
    var message = access.message();
    var header = message.header();
    if (access instanceof Written) {
      mailbox.merge(
          header.destination(),
          new PairRoots(Hash32.ZERO, MailboxHashChain.append(Hash32.ZERO, message)),
          (old, _) -> new PairRoots(old.inbox(), MailboxHashChain.append(old.outbox(), message)));
    } else {
      mailbox.merge(
          header.source(),
          new PairRoots(MailboxHashChain.append(Hash32.ZERO, message), Hash32.ZERO),
          (old, _) -> new PairRoots(MailboxHashChain.append(old.inbox(), message), old.outbox()));
    }
  }

  /** The message that the sequencer sends of this block. */
  public L2Block seal() {
    var storage = StorageTrie.of(hasStorage ? storage() : new TreeMap<>());
    var state = state(storage.root());
    var block = new EthereumBlock(header(state.root()), transactions);
    var proof = state.proof(hashed(provenContract.bytes()));
    var shown = receipts.stream().limit(shownReceipts).toList();
    var later =
        shown.isEmpty() ? List.<Hash32>of() : OrderedRoot.proveFirst(receipts, shown.size());
    return new L2Block(
        slot,
        chain,
        number,
        block.header().hash(),
        parentHash,
        includedXts,
        block.encoded(),
        List.of(),
        new BlockEvidence(shown, later, proof, slotProofs(storage)));
  }

  /** What the next block begins with. */
  public ChainHead asParent() {
    return new ChainHead(number, seal().hash(), timestamp, new MailboxRoots(mailbox));
  }

  private BlockHeader header(Hash32 stateRoot) {
    return new BlockHeader(
        parentHash,
        MAILBOX,
        stateRoot,
        OrderedRoot.of(transactions),
        OrderedRoot.of(receipts),
        bloom,
        BigInteger.ZERO,
        number,
        30_000_000,
        21_000,
        timestamp,
        Bytes.EMPTY,
        Hash32.ZERO,
        Bytes.of(new byte[8]),
        BigInteger.valueOf(7),
        PatriciaTrie.EMPTY_ROOT,
        0,
        0,
        Hash32.ZERO,
        Hash32.ZERO);
  }

  /** The proven variables between others. */
  private SortedMap<Hash32, Hash32> storage() {
    var words = new TreeMap<Hash32, Hash32>();
    for (var i = 10; i < 30; i++) {
      words.put(AbiWord.of(i), Vectors.hash("word " + i));
    }
    // An earlier block has opened the mailbox if this one has not.
    var lastBlock = begins == 0 ? number.value() - 1 : number.value();
    var word = "%014x%010x%s".formatted(Math.max(1, begins), lastBlock, "c0".repeat(20));
    words.put(MailboxLayout.BEGINS, Hash32.fromHex(word));
    mailbox.forEach((peer, roots) -> {
      words.put(MailboxLayout.inboxRoot(peer), roots.inbox());
      words.put(MailboxLayout.outboxRoot(peer), roots.outbox());
    });
    return words;
  }

  private NaiveTrie state(Hash32 storageRoot) {
    var accounts = new TreeMap<Bytes, Bytes>();
    for (var i = 0; i < 30; i++) {
      accounts.put(hashed(Vectors.value(100 + i, 20)), account(Vectors.hash(i)));
    }
    accounts.put(hashed(mailboxContract.bytes()), account(storageRoot));
    return new NaiveTrie(accounts);
  }

  private List<StorageProof> slotProofs(StorageTrie storage) {
    var slots = MailboxLayout.provenSlots(provenPeers);
    if (provesBegins) {
      slots.add(MailboxLayout.BEGINS);
    }
    return slots.stream()
        .map(slot ->
            new StorageProof(
                slot, storage.words().getOrDefault(slot, Hash32.ZERO), storage.proof(slot)))
        .toList();
  }

  private Bytes account(Hash32 storageRoot) {
    return RlpList.of(
            RlpString.of(1), RlpString.of(2), RlpString.of(storageRoot), RlpString.of(codeHash))
        .encoded();
  }

  private static Bytes hashed(Bytes key) {
    return Keccak256.hash(key).bytes();
  }

  public static XtRequest xt(ChainId peer, String... transactions) {
    return xt(CHAIN, peer, transactions);
  }

  /** An xT with these transactions here and one there. */
  public static XtRequest xt(ChainId here, ChainId peer, String... transactions) {
    var own = Stream.of(transactions).map(SyntheticBlock::transaction).toList();
    return new XtRequest(
        List.of(
            new TransactionRequest(here, own),
            new TransactionRequest(peer, List.of(transaction("there " + transactions[0])))));
  }

  public static MailboxMessage message(ChainId from, ChainId to, String label, String data) {
    var header =
        new MailboxHeader(
            from,
            to,
            new Address(Vectors.value(21, 20)),
            new Address(Vectors.value(22, 20)),
            AbiWord.of(42),
            text(label));
    return new MailboxMessage(header, text(data));
  }

  /** A typed transaction, as opaque to the protocol as any. */
  public static Bytes transaction(String name) {
    return Bytes.fromHex("02").concat(text(name));
  }

  private static Bytes text(String text) {
    return Bytes.of(text.getBytes(US_ASCII));
  }
}
