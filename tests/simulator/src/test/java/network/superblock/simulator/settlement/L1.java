package network.superblock.simulator.settlement;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.superblock.SettlementLog;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.superblock.domain.GasMarket;
import network.superblock.superblock.domain.L1Event;
import network.superblock.superblock.domain.L1Inclusion;
import network.superblock.superblock.domain.L1View;
import network.superblock.superblock.domain.Nonce;
import network.superblock.superblock.domain.StoredSettlement.SuperblockRef;

/** An L1 whose last block may be replaced, with the settlement contract on it. */
public final class L1 {

  /** How many blocks lie on top of the finalized one. */
  private static final int FINALITY_LAG = 2;

  private static final GasMarket MARKET = new GasMarket(/* baseFee= */ 100, /* priorityFee= */ 10);

  /** A transaction to the settlement contract. */
  sealed interface Transaction {
    Hash32 hash();
  }

  record Publication(Hash32 hash, Nonce nonce, List<SuperblockHeader> headers)
      implements Transaction {}

  private record RollBack(Hash32 hash, SuperblockNumber lastValid) implements Transaction {}

  /** A block and the state after it. A transaction that reverts only spends its nonce. */
  private static final class Block {

    final L1BlockRef ref;

    /** The hashes by number; number 0 is the genesis superblock. */
    final List<Hash32> superblocks;

    final List<Hash32> transactions = new ArrayList<>();
    final List<L1Event> events = new ArrayList<>();
    long rollBacks;
    long nonce;

    Block(L1BlockRef ref, List<Hash32> superblocks) {
      this.ref = ref;
      this.superblocks = new ArrayList<>(superblocks);
    }

    Block child(Hash32 hash) {
      var child = new Block(new L1BlockRef(ref.number() + 1, hash), superblocks);
      child.rollBacks = rollBacks;
      child.nonce = nonce;
      return child;
    }

    SuperblockNumber head() {
      return new SuperblockNumber(superblocks.size() - 1L);
    }

    void publish(Publication publication) {
      // A reorg has removed the transaction before it, so the node forgets this one.
      if (publication.nonce().value() != nonce) {
        return;
      }

      nonce++;
      transactions.add(publication.hash());
      for (var header : publication.headers()) {
        if (!header.number().equals(head().next())
            || !header.parentHash().equals(superblocks.getLast())) {
          return;
        }
        var hash = header.hash();
        superblocks.add(hash);
        emit(new SettlementLog.Published(header, hash), publication);
      }
    }

    void rollBack(RollBack rollBack) {
      var previous = head();
      var lastValid = rollBack.lastValid();
      if (lastValid.compareTo(previous) >= 0) {
        return;
      }

      superblocks.subList((int) lastValid.value() + 1, superblocks.size()).clear();
      rollBacks++;
      emit(
          new SettlementLog.RolledBack(rollBacks, lastValid, superblocks.getLast(), previous),
          rollBack);
    }

    private void emit(SettlementLog log, Transaction transaction) {
      events.add(new L1Event(log, new L1Inclusion(transaction.hash(), ref)));
    }
  }

  private final List<Block> blocks = new ArrayList<>();
  private final List<Transaction> pending = new ArrayList<>();
  private long hashes;

  public L1(Hash32 genesisSuperblock) {
    blocks.add(new Block(new L1BlockRef(0, newHash()), List.of(genesisSuperblock)));
  }

  /** Returns the number of the contract's highest superblock at the newest block. */
  public SuperblockNumber head() {
    return blocks.getLast().head();
  }

  /** Sends the settlement authority's transaction. */
  public void rollBack(SuperblockNumber lastValid) {
    pending.add(new RollBack(newHash(), lastValid));
  }

  /** Loses what waits for a block. */
  public void dropPending() {
    pending.clear();
  }

  public void mine() {
    var block = blocks.getLast().child(newHash());
    for (var transaction : pending) {
      switch (transaction) {
        case Publication publication -> block.publish(publication);
        case RollBack rollBack -> block.rollBack(rollBack);
      }
    }
    blocks.add(block);
    pending.clear();
  }

  /** Replaces the last block by an empty one, unless it is final. */
  public void reorg() {
    if (blocks.size() <= FINALITY_LAG + 1) {
      return;
    }

    blocks.removeLast();
    blocks.add(blocks.getLast().child(newHash()));
  }

  /** Takes the publisher's transaction, which replaces a waiting one with the same nonce. */
  void send(Publication publication) {
    pending.removeIf(
        each -> each instanceof Publication other && other.nonce().equals(publication.nonce()));
    pending.add(publication);
  }

  /** Returns whether the transaction waits or is in a block. */
  boolean knows(Hash32 transaction) {
    return pending.stream().anyMatch(each -> each.hash().equals(transaction))
        || blocks.stream().anyMatch(block -> block.transactions.contains(transaction));
  }

  /** Reads the newest block, and the contract's events after the block {@code followed}. */
  L1View view(long followed) {
    var latest = blocks.getLast();
    var finalized = blocks.get(Math.max(0, blocks.size() - 1 - FINALITY_LAG));
    var events = new ArrayList<L1Event>();
    for (var block : blocks.subList((int) followed + 1, blocks.size())) {
      events.addAll(block.events);
    }
    return new L1View(
        latest.ref,
        finalized.ref,
        MARKET,
        new SuperblockRef(latest.head(), latest.superblocks.getLast()),
        latest.rollBacks,
        new Nonce(latest.nonce),
        events);
  }

  /** Returns a hash that no block or transaction has yet. */
  Hash32 newHash() {
    return AbiWord.of(++hashes);
  }
}
