package network.superblock.bench.scale;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
import network.superblock.protocol.message.BlockEvidence;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;

/**
 * Makes up blocks whose evidence the block store accepts. Nothing executes them, and their xTs
 * exchange no messages.
 */
final class ScriptedBlocks {

  private static final int LOCAL_TRANSACTIONS = 10;

  /** A signed payment has about this size. */
  private static final int TRANSACTION_BYTES = 110;

  private static final int TYPE = 2;
  private static final long GAS = 21_000;
  private static final Bytes BLOOM = Bytes.of(new byte[256]);

  private final Address mailbox;
  private final SlotSchedule schedule;

  /** The state trie has only this leaf, which is the devnet's mailbox with empty storage. */
  private final RlpList state;

  ScriptedBlocks(Address mailbox, SlotSchedule schedule) {
    this.mailbox = mailbox;
    this.schedule = schedule;
    var account =
        RlpList.of(
            RlpString.of(1),
            RlpString.of(0),
            RlpString.of(PatriciaTrie.EMPTY_ROOT),
            RlpString.of(MailboxContract.codeHash(Accounts.owner().address())));
    // The byte 0x20 marks a leaf's path of even length.
    var path = Bytes.fromHex("20").concat(Keccak256.hash(mailbox.bytes()).bytes());
    this.state = RlpList.of(RlpString.of(path), RlpString.of(account.encoded()));
  }

  /** Makes a block with these xTs in its top and some local transactions after them. */
  L2Block on(ChainId chain, BlockRef parent, Instant timestamp, List<XtRequest> xts) {
    var transactions = new ArrayList<Bytes>();
    var receipts = new ArrayList<Bytes>();
    BiConsumer<Bytes, List<ContractLog>> add =
        (transaction, logs) -> {
          transactions.add(transaction);
          var gas = GAS * transactions.size();
          receipts.add(new Receipt(TYPE, true, gas, BLOOM, logs, List.of()).encoded());
        };
    for (var xt : xts) {
      add.accept(randomTransaction(), logOf(MailboxEvent.BEGUN, xt.id().hash()));
      xt.transactionsOn(chain).forEach(own -> add.accept(own, List.of()));
    }
    if (!xts.isEmpty()) {
      add.accept(randomTransaction(), logOf(MailboxEvent.ENDED));
    }
    for (var i = 0; i < LOCAL_TRANSACTIONS; i++) {
      add.accept(randomTransaction(), List.of());
    }
    var header = header(parent, timestamp, transactions, receipts);
    return new L2Block(
        schedule.slotAt(timestamp),
        chain,
        header.number(),
        header.hash(),
        parent.hash(),
        xts.stream().map(XtRequest::id).toList(),
        new EthereumBlock(header, transactions).encoded(),
        List.of(),
        xts.isEmpty() ? BlockEvidence.NONE : evidence(chain, xts, receipts));
  }

  private BlockEvidence evidence(ChainId chain, List<XtRequest> xts, List<Bytes> receipts) {
    var peers =
        xts.stream().flatMap(xt -> xt.chains().stream()).filter(each -> !each.equals(chain));
    var proofs =
        MailboxLayout.provenSlots(peers.toList()).stream()
            .map(slot -> new BlockEvidence.StorageProof(slot, Hash32.ZERO, List.of()))
            .toList();
    return new BlockEvidence(receipts, List.of(state.encoded()), proofs);
  }

  private BlockHeader header(
      BlockRef parent, Instant timestamp, List<Bytes> transactions, List<Bytes> receipts) {
    return new BlockHeader(
        parent.hash(),
        mailbox,
        state.hash(),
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

  private List<ContractLog> logOf(Hash32... topics) {
    return List.of(new ContractLog(mailbox, List.of(topics), Bytes.EMPTY));
  }

  /** The content is random, so that compression does not make a block smaller than a real one. */
  private static Bytes randomTransaction() {
    var content = new byte[TRANSACTION_BYTES];
    ThreadLocalRandom.current().nextBytes(content);
    content[0] = TYPE;
    return Bytes.of(content);
  }
}
