package network.superblock.bench.scale;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import network.superblock.contracts.MailboxContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.block.Receipt;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.trie.OrderedRoot;
import network.superblock.ethereum.trie.PatriciaTrie;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BlockEvidence;

/**
 * Generates synthetic blocks whose receipts and proofs the block store accepts. They are never
 * executed, and their xTs exchange no messages.
 */
final class ScriptedBlocks {

  private static final int LOCAL_TRANSACTIONS = 10;

  /** The approximate size of a signed ether transfer. */
  private static final int TRANSACTION_BYTES = 110;

  private static final int TYPE = 2;
  private static final long GAS = 21_000;
  private static final Bytes BLOOM = Bytes.of(new byte[256]);

  private final Address mailbox;
  private final SlotSchedule schedule;

  ScriptedBlocks(Address mailbox, SlotSchedule schedule) {
    this.mailbox = mailbox;
    this.schedule = schedule;
  }

  /** Returns the new values of the mailbox roots that the xTs change. */
  static MailboxRoots changedBy(ChainId chain, MailboxRoots before, List<XtRequest> xts) {
    var roots = new TreeMap<ChainId, PairRoots>();
    for (var xt : xts) {
      var begun = MailboxEvent.Begun.of(xt, chain);
      for (var peer : begun.partners()) {
        roots.put(peer, roots.getOrDefault(peer, before.towards(peer)).begun(begun.xt()));
      }
    }
    return new MailboxRoots(roots);
  }

  /** Makes a block with these xTs in its top and some local transactions after them. */
  L2Block on(
      ChainId chain, BlockRef parent, MailboxRoots roots, Instant timestamp, List<XtRequest> xts) {
    var transactions = new ArrayList<Bytes>();
    var receipts = new ArrayList<Bytes>();
    BiConsumer<Bytes, List<ContractLog>> add =
        (transaction, logs) -> {
          transactions.add(transaction);
          var gas = GAS * transactions.size();
          receipts.add(new Receipt(TYPE, true, gas, BLOOM, logs, List.of()).encoded());
        };
    for (var xt : xts) {
      add.accept(randomTransaction(), List.of(MailboxEvent.Begun.of(xt, chain).toLog(mailbox)));
      xt.transactionsOn(chain).forEach(own -> add.accept(own, List.of()));
    }
    if (!xts.isEmpty()) {
      add.accept(randomTransaction(), logOf(MailboxEvent.ENDED));
    }
    for (var i = 0; i < LOCAL_TRANSACTIONS; i++) {
      add.accept(randomTransaction(), List.of());
    }
    var evidence =
        xts.isEmpty() ? BlockEvidence.NONE : evidence(changedBy(chain, roots, xts), receipts);
    var stateRoot = xts.isEmpty() ? PatriciaTrie.EMPTY_ROOT : rootOf(evidence.mailboxAccount());
    var header = header(parent, timestamp, stateRoot, transactions, receipts);
    return new L2Block(
        schedule.slotAt(timestamp),
        chain,
        header.number(),
        header.hash(),
        parent.hash(),
        xts.stream().map(XtRequest::id).toList(),
        new EthereumBlock(header, transactions).encoded(),
        List.of(),
        evidence);
  }

  /** Builds a fake block's Merkle proofs, from a state with only the changed mailbox roots. */
  private BlockEvidence evidence(MailboxRoots changed, List<Bytes> receipts) {
    var words = new TreeMap<Hash32, Hash32>();
    changed
        .pairs()
        .forEach((peer, roots) -> {
          words.put(MailboxLayout.inboxRoot(peer), roots.inbox());
          words.put(MailboxLayout.outboxRoot(peer), roots.outbox());
        });
    var storage = new TreeMap<Bytes, Bytes>();
    words.forEach((slot, word) ->
        storage.put(
            keyOf(slot.bytes()), RlpString.of(new BigInteger(1, word.toArray())).encoded()));
    var proofs = new ArrayList<BlockEvidence.StorageProof>();
    words.forEach((slot, word) ->
        proofs.add(
            new BlockEvidence.StorageProof(
                slot, word, PatriciaTrie.proof(storage, keyOf(slot.bytes())))));
    var account =
        RlpList.of(
            RlpString.of(1),
            RlpString.of(0),
            RlpString.of(rootOf(proofs.getFirst().nodes())),
            RlpString.of(MailboxContract.codeHash(Accounts.owner().address())));
    var key = keyOf(mailbox.bytes());
    var state = new TreeMap<>(Map.of(key, account.encoded()));
    return new BlockEvidence(receipts, PatriciaTrie.proof(state, key), proofs);
  }

  private static Bytes keyOf(Bytes slotOrAddress) {
    return Keccak256.hash(slotOrAddress).bytes();
  }

  private static Hash32 rootOf(List<Bytes> proof) {
    return Keccak256.hash(proof.getFirst());
  }

  private BlockHeader header(
      BlockRef parent,
      Instant timestamp,
      Hash32 stateRoot,
      List<Bytes> transactions,
      List<Bytes> receipts) {
    return new BlockHeader(
        parent.hash(),
        mailbox,
        stateRoot,
        OrderedRoot.of(transactions),
        OrderedRoot.of(receipts),
        BLOOM,
        BigInteger.ZERO,
        parent.number().next(),
        Genesis.GAS_LIMIT,
        GAS * transactions.size(),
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

  private List<ContractLog> logOf(Hash32 topic) {
    return List.of(new ContractLog(mailbox, List.of(topic), Bytes.EMPTY));
  }

  /** Returns random bytes, so that the block compresses no better than a real one. */
  private static Bytes randomTransaction() {
    var content = new byte[TRANSACTION_BYTES];
    ThreadLocalRandom.current().nextBytes(content);
    content[0] = TYPE;
    return Bytes.of(content);
  }
}
