package network.superblock.simulator.store;

import java.util.Collections;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;

/** Reads simulated blocks as {@code BlockValidation} reads real ones: it executes nothing. */
public final class SimulatedBlockCheck implements BlockCheck {

  /** The simulator has no keys. This stands for the signature of each block that is sent. */
  static final HeadSignature SIGNED = new HeadSignature(0, Hash32.ZERO, Bytes.of(new byte[64]));

  private final Blocks blocks;

  public SimulatedBlockCheck(Blocks blocks) {
    this.blocks = blocks;
  }

  @Override
  public BlockValidity check(ExpectedBlock expected, L2Block message) {
    var block = blocks.of(message.hash());
    return headerFault(expected, message, block)
        .or(() -> topFault(expected, block))
        .<BlockValidity>map(fault -> new BlockValidity.Invalid(fault, ""))
        .orElseGet(() -> valid(expected, block));
  }

  @Override
  public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block message) {
    var block = blocks.of(message.hash());
    var fault = headerFault(expected, message, block);
    if (fault.isPresent()) {
      return new BlockValidity.Invalid(fault.get(), "");
    }
    var before = blocks.parentOf(block).after().mailbox();
    var after = block.after().mailbox();
    var disturbed = new TreeSet<>(after.pairs().keySet());
    disturbed.removeIf(peer -> after.towards(peer).equals(before.towards(peer)));
    return new BlockValidity.Valid(
        new ChainHead(block.number(), block.hash(), block.timestamp(), MailboxRoots.EMPTY, SIGNED),
        new TreeMap<>(),
        new PairChanges(new TreeSet<>(), disturbed));
  }

  private static Optional<BlockFault> headerFault(
      ExpectedBlock expected, L2Block message, ExecutedBlock block) {
    var parent = expected.parent();
    if (!block.parentHash().equals(parent.hash()) || !message.parentHash().equals(parent.hash())) {
      return Optional.of(BlockFault.WRONG_PARENT);
    }
    if (!block.number().equals(parent.number().next())
        || !message.number().equals(block.number())) {
      return Optional.of(BlockFault.WRONG_NUMBER);
    }
    if (!block.timestamp().isAfter(parent.timestamp())) {
      return Optional.of(BlockFault.WRONG_TIMESTAMP);
    }
    if (block.timestamp().isAfter(expected.latest())) {
      return Optional.of(BlockFault.FROM_THE_FUTURE);
    }
    return Optional.empty();
  }

  private static Optional<BlockFault> topFault(ExpectedBlock expected, ExecutedBlock block) {
    var asked = expected.xts().stream().map(XtRequest::id).toList();
    if (!asked.containsAll(block.xts())) {
      return Optional.of(BlockFault.NOT_DECIDED);
    }
    if (!asked.equals(block.xts())) {
      return Optional.of(BlockFault.MISSING_XT);
    }
    for (var xt : expected.xts()) {
      for (var transaction : xt.transactionsOn(expected.chain())) {
        if (Collections.frequency(block.transactions(), transaction) > 1) {
          return Optional.of(BlockFault.STRAY_XT_TRANSACTION);
        }
      }
    }
    return Optional.empty();
  }

  private static BlockValidity valid(ExpectedBlock expected, ExecutedBlock block) {
    var roots = new TreeMap<ChainId, PairRoots>();
    for (var peer : expected.peers()) {
      roots.put(peer, block.after().mailbox().towards(peer));
    }
    var digests = new TreeMap<InstanceId, Digests>();
    var held = block.top().iterator();
    expected
        .bundles()
        .forEach((instance, bundle) ->
            digests.put(
                instance,
                Digests.of(bundle.xts().stream().map(_ -> held.next().accesses()).toList())));
    var head =
        new ChainHead(
            block.number(), block.hash(), block.timestamp(), new MailboxRoots(roots), SIGNED);
    return new BlockValidity.Valid(head, digests);
  }
}
