package network.superblock.xtqueue.postgres;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.xtqueue.domain.status.SuperblockEntry;
import org.jspecify.annotations.Nullable;

/** The queue's database row for a superblock and its L1 status. */
record SuperblockRow(
    Hash32 hash, SuperblockNumber number, boolean built, @Nullable SuperblockStatus onL1) {

  static SuperblockRow of(SuperblockEntry entry) {
    return new SuperblockRow(
        entry.hash(), entry.number(), entry.built(), entry.onL1().orElse(null));
  }

  SuperblockEntry entry() {
    return new SuperblockEntry(hash, number, built, Optional.ofNullable(onL1));
  }
}
