package network.superblock.runtime.kafka;

import network.superblock.protocol.message.SlotOpening;
import network.superblock.wire.envelope.SenderKeys;

/** Which keys may sign, as L1 says. See docs/protocol.md, "Envelopes". */
public interface KeyRing {

  /**
   * The keys that were registered at some finalized L1 block from {@code l1Block} on, now and as
   * more blocks become final. So a key that was taken out before the slot counts no more, and one
   * that was added for the next slot counts already.
   */
  SenderKeys since(long l1Block);

  /** The keys that count in a slot. By default these are the keys since the slot's L1 block. */
  default SenderKeys in(SlotOpening slot) {
    return since(slot.l1Block().number());
  }

  /**
   * Asks L1 for what became final since the last look. Blocks.
   *
   * @throws network.superblock.runtime.lifecycle.UnavailableException if L1 does not answer, or not
   *     as it should
   */
  void refresh();
}
