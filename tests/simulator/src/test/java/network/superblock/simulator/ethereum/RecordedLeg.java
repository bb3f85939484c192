package network.superblock.simulator.ethereum;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Footprint;

/**
 * An xT as it stands in a block's top.
 *
 * @param transactions its leg, without the coordinator's calls
 */
record RecordedLeg(Call.Begin begin, List<Bytes> transactions) {

  /** Reads the legs of the block's top, in order. */
  static List<RecordedLeg> of(ExecutedBlock block, Transactions signed) {
    var legs = new ArrayList<RecordedLeg>();
    for (var raw : block.transactions()) {
      var call = signed.read(raw).call();
      if (call instanceof Call.Begin begin) {
        legs.add(new RecordedLeg(begin, new ArrayList<>()));
      } else if (call instanceof Call.End || legs.isEmpty()) {
        break;
      } else {
        legs.getLast().transactions().add(raw);
      }
    }
    return legs;
  }

  /** Returns the block's transactions behind its top. */
  static List<Bytes> poolOf(ExecutedBlock block, Transactions signed) {
    var top = of(block, signed).stream().mapToInt(leg -> 1 + leg.transactions().size()).sum();
    return block.transactions().subList(top == 0 ? 0 : top + 1, block.transactions().size());
  }

  /** Says what each transaction of the block reads and changes. */
  static List<Footprint> trace(ExecutedBlock block, Transactions signed) {
    var footprints = new ArrayList<Footprint>();
    for (var leg : of(block, signed)) {
      for (var raw : leg.transactions()) {
        footprints.add(footprint(raw, signed.read(raw), Optional.of(leg.begin().xt())));
      }
    }
    for (var raw : poolOf(block, signed)) {
      footprints.add(footprint(raw, signed.read(raw), Optional.empty()));
    }
    return footprints;
  }

  private static boolean usesCounter(Op op) {
    return switch (op) {
      case Op.WriteCount _, Op.ReadCount _, Op.Count _ -> true;
      case Op.InBlock(var real) -> usesCounter(real);
      default -> false;
    };
  }

  private static Footprint footprint(Bytes raw, Transaction transaction, Optional<XtId> xt) {
    var keys = new HashSet<Footprint.Key>();
    keys.add(new Footprint.Key(transaction.sender(), Optional.empty()));
    if (transaction.call() instanceof Call.Script script
        && script.ops().stream().anyMatch(RecordedLeg::usesCounter)) {
      keys.add(new Footprint.Key(BlockExecution.COUNTER, Optional.of(Hash32.ZERO)));
    }
    return new Footprint(raw, transaction.sender(), xt, keys, keys);
  }
}
