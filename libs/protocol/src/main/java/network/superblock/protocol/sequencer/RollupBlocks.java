package network.superblock.protocol.sequencer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.sequencer.ClientAnswer.BlockRead;
import network.superblock.protocol.sequencer.ClientAnswer.Built;
import network.superblock.protocol.sequencer.ClientAnswer.Failed;
import network.superblock.protocol.sequencer.ClientAnswer.HeadIs;
import network.superblock.protocol.sequencer.ClientAnswer.NoBlock;
import network.superblock.protocol.sequencer.ClientAnswer.ParentMissing;
import network.superblock.protocol.sequencer.ClientAnswer.TopRefused;
import network.superblock.protocol.sequencer.ClientAnswer.Traced;
import network.superblock.protocol.sequencer.ClientAnswer.Unrepeatable;
import network.superblock.protocol.sequencer.ClientOrder.Adopt;
import network.superblock.protocol.sequencer.ClientOrder.Build;
import network.superblock.protocol.sequencer.ClientOrder.GoBack;
import network.superblock.protocol.sequencer.ClientOrder.ReadBlock;
import network.superblock.protocol.sequencer.OutstandingXts.Outstanding;

/** Keeps the rollup's chain: it makes the next block, restores lost ones and sends adopted ones. */
final class RollupBlocks {

  private final SequencerRules rules;
  private final KnownBlocks known = new KnownBlocks();
  private final BlockRestorer restoration = new BlockRestorer(known);
  private final BlockProduction production;
  private final BlockOutbox outbox;

  private boolean isJoined;

  RollupBlocks(SequencerRules rules, BlockRef head, Instant timestamp) {
    this.rules = rules;
    this.production = new BlockProduction(rules, head, timestamp);
    this.outbox = new BlockOutbox(head);
  }

  BlockProduction next() {
    return production;
  }

  BlockRef head() {
    return production.head();
  }

  /** Says whether a slot has ever named the rollup. Until then, it sends no blocks. */
  boolean isJoined() {
    return isJoined;
  }

  /** A vote needs a head that was sent, and a draft with all committed xTs. */
  boolean canVote(OutstandingXts outstanding) {
    return restoration.isIdle() && outbox.sent().equals(head()) && missing(outstanding).isEmpty();
  }

  long countKeptBack() {
    return outbox.countUnsent(head());
  }

  int countUnjudged() {
    return outbox.countUnjudged();
  }

  /** Returns the verdict that keeps the rollup's blocks back, if there is one (Q9). */
  Optional<Rejected> rejection() {
    return outbox.rejection();
  }

  /** A block or candidate block of the rollup that may be needed again. */
  void know(L2Block block) {
    known.add(block);
  }

  /** A process before this one has sent the block. */
  void inherit(L2Block block) {
    known.add(block);
    outbox.inherit(block);
  }

  /** Begins to send the blocks after the last sent or accepted one. */
  void join(BlockRef accepted) {
    isJoined = true;
    outbox.join(accepted);
    restoration.hold(outbox.sent());
  }

  /** Takes a slot's accepted block, and restores it or resends lost blocks as needed (Q10). */
  void hold(BlockRef accepted, Consumer<L2Block> topic) {
    accept(accepted, topic);
    if (outbox.holds(accepted)) {
      outbox.probe().ifPresent(topic);
    } else if (restoration.isIdle()) {
      restoration.hold(accepted);
    }
  }

  void noteGap() {
    outbox.noteGap();
  }

  void accept(BlockRef block, Consumer<L2Block> topic) {
    if (isJoined) {
      outbox.accept(block).forEach(topic);
    } else {
      outbox.start(block);
    }
  }

  /**
   * Replaces a block that breaks an xT by the candidate block of the xTs that it must hold, or else
   * by a block without the mempool. After any other rejection, or if that sibling is rejected too,
   * the rollup keeps its chain and an operator must act (Q9).
   */
  void reject(Rejected verdict, OutstandingXts outstanding) {
    var costsTheBlock = BlockFault.costsTheBlock(verdict.reason());
    if (costsTheBlock) {
      outstanding.reject(verdict.block());
    }
    if (!isJoined) {
      outbox.disown(verdict.block());
      return;
    }
    var parent = outbox.parentOfRejected(verdict.block());
    if (parent.isEmpty()) {
      return;
    }
    var sibling = parent.get().number().next();
    var holdsXts = outstanding.owedAfter(parent.get().number()).isPresent();
    if (!costsTheBlock || (!holdsXts && production.isPlain(sibling))) {
      outbox.keepBack(verdict);
      // A client that lacks the rejected blocks must not get them back: they may be invalid.
      if (!restoration.isIdle()) {
        restoration.hold(parent.get());
      }
      return;
    }
    outbox.restartAfter(parent.get());
    if (holdsXts) {
      return;
    }
    production.makePlain(sibling);
    restoration.goBack(parent.get());
  }

  /**
   * Adopts the candidate block of the owed xTs when it is due, if neither the draft nor an adopted
   * block holds them.
   */
  void include(OutstandingXts outstanding) {
    if (isJoined && restoration.isIdle()) {
      missing(outstanding)
          .filter(owed -> production.isDue(owed.candidate().number()))
          .ifPresent(owed -> restoration.adopt(owed.candidate()));
    }
  }

  /** Returns the last xT that the next block owes, unless the draft or a block holds it. */
  private Optional<Outstanding> missing(OutstandingXts outstanding) {
    return outstanding
        .owedAfter(outbox.sent().number())
        .filter(owed -> !production.drafts(owed.xts().getLast()) && !isAdopted(owed));
  }

  private boolean isAdopted(Outstanding owed) {
    var number = owed.candidate().number();
    return number.compareTo(head().number()) <= 0 && outbox.hasUnsent(number, owed.xts().getLast());
  }

  /** Hands over the blocks that can be sent now, in order. */
  void send(Consumer<L2Block> topic) {
    while (restoration.isIdle()) {
      var block = outbox.next(head()).flatMap(outbox::find);
      if (block.isEmpty()) {
        return;
      }
      if (!block.get().parentHash().equals(outbox.sent().hash())) {
        outbox.forgetUnsent();
        restoration.hold(outbox.sent());
        return;
      }
      topic.accept(block.get());
      known.add(block.get());
      outbox.send(block.get());
    }
  }

  /** The block to ask the block store for, if one is missing. */
  Optional<BlockRef> request(Instant now) {
    return restoration.request(now);
  }

  /** Returns the client's most urgent order. */
  Optional<ClientOrder> order(boolean mayAdopt, boolean maySend) {
    return restoration
        .order()
        .or(() -> production.order(mayAdopt))
        .or(() ->
            maySend && restoration.isIdle()
                ? outbox.next(head()).map(ReadBlock::new)
                : Optional.empty());
  }

  Stream<Instant> alarms() {
    return Stream.concat(restoration.wakeAt().stream(), production.alarms());
  }

  /**
   * Goes on with the client's answer to an order for the chain.
   *
   * @return why the order failed; empty if it succeeded
   */
  Optional<String> answered(ClientOrder order, ClientAnswer answer, Instant now) {
    return switch (answer) {
      case Built a -> {
        production.build(a, now);
        yield Optional.empty();
      }
      case TopRefused a -> {
        production.dropPool();
        yield Optional.of(a.refusal().detail());
      }
      case HeadIs a when order instanceof Adopt(var block) -> adopted(block, a);
      case HeadIs a -> {
        if (order instanceof GoBack) {
          restoration.wentBack(a.head());
        }
        moveTo(a.head(), a.timestamp());
        yield Optional.empty();
      }
      case ParentMissing a when order instanceof Adopt(var block) -> parentMissing(block, a);
      case BlockRead a -> {
        read(a.block());
        yield Optional.empty();
      }
      case NoBlock _ -> {
        bringBack(restoration.checking().orElse(outbox.sent()));
        yield Optional.empty();
      }
      case Failed a -> {
        if (order instanceof Build) {
          production.dropPool();
        }
        yield Optional.of(a.detail());
      }
      case ParentMissing _, Unrepeatable _, Traced _ ->
          throw new IllegalArgumentException(answer + " to " + order);
    };
  }

  private Optional<String> adopted(L2Block block, HeadIs answer) {
    if (!answer.head().equals(block.ref())) {
      return Optional.of("its head is %s and not %s".formatted(answer.head(), block.ref()));
    }
    production.moveTo(answer.head(), answer.timestamp());
    outbox.add(block);
    restoration.adopted(answer.head());
    return Optional.empty();
  }

  private Optional<String> parentMissing(L2Block block, ParentMissing answer) {
    if (!answer.head().equals(head())) {
      moveTo(answer.head(), answer.timestamp());
    } else if (!restoration.isAdopting(block.ref())) {
      return Optional.of("the client is syncing, or lacks the parent of block " + block.ref());
    }
    restoration.parentMissing(block);
    return Optional.empty();
  }

  /** The client has lost blocks, so those that were sent must be restored. */
  private void moveTo(BlockRef head, Instant timestamp) {
    production.moveTo(head, timestamp);
    outbox.forgetUnsent();
    if (isJoined && restoration.isIdle()) {
      restoration.hold(outbox.sent());
    }
  }

  private void read(BuiltBlock block) {
    var checked = restoration.checking();
    if (checked.isEmpty()) {
      outbox.fill(rules.block(block, List.of()));
    } else if (checked.get().equals(block.ref())) {
      restoration.found();
      // Blocks up to a new anchor get no verdict, so they must not fill the outbox's window.
      if (!outbox.holds(block.ref())) {
        outbox.restartAfter(block.ref());
      }
    } else {
      bringBack(checked.get());
    }
  }

  private void bringBack(BlockRef block) {
    outbox.restartAfter(block);
    restoration.adopt(block);
  }
}
