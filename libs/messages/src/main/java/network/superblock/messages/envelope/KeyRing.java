package network.superblock.messages.envelope;

import network.superblock.protocol.message.slot.SlotOpening;

/** Provides the signing keys registered on L1. See docs/spec/messages.md, "Envelopes". */
public interface KeyRing {

  /**
   * Returns the signing keys that were registered at any final L1 block from {@code l1Block} on.
   * The result grows as more blocks become final.
   */
  SenderKeys since(long l1Block);

  /**
   * Returns the signing keys that are valid in a slot. By default, these are the keys that the
   * registry has listed at any time since the L1 block named in the slot's start record.
   */
  default SenderKeys in(SlotOpening slot) {
    return since(slot.l1Block().number());
  }

  /**
   * Returns the keys for verifying votes and blocks signed in earlier slots, including rotated
   * keys. By default, these are all keys ever registered.
   */
  default SenderKeys recent() {
    return since(0);
  }

  /** Returns whether the L1 registry has been read up to the given finalized block. */
  default boolean hasReached(long l1Block) {
    return true;
  }

  /**
   * Loads the signing keys newly registered in finalized L1 blocks. This call blocks.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if L1 does not respond, or
   *     its response is invalid
   */
  void refresh();
}
