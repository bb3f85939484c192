package network.superblock.messages.envelope;

import network.superblock.protocol.message.slot.SlotOpening;

/** Knows the signing keys that L1 has registered. See docs/spec/messages.md, "Envelopes". */
public interface KeyRing {

  /**
   * Returns the keys that were registered at any final L1 block from {@code l1Block} on. The result
   * grows as more blocks become final.
   */
  SenderKeys since(long l1Block);

  /**
   * Returns the keys that count in a slot. By default these are the keys since the slot's L1 block.
   */
  default SenderKeys in(SlotOpening slot) {
    return since(slot.l1Block().number());
  }

  /**
   * Returns the keys under which a vote or a head still counts as evidence after its slot, and so
   * after a rotation. By default these are all keys that were ever registered.
   */
  default SenderKeys recent() {
    return since(0);
  }

  /** Says whether the registry is read up to this final L1 block. */
  default boolean hasReached(long l1Block) {
    return true;
  }

  /**
   * Reads the keys that became final on L1 since the last call. Blocks.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if L1 does not answer, or not
   *     as it should
   */
  void refresh();
}
