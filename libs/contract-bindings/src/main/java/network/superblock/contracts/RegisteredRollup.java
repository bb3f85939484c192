package network.superblock.contracts;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;

/**
 * A rollup's registry entry on L1. See docs/spec/publisher.md, "Joining and leaving".
 *
 * @param admin the only account that changes the keys; it may also deactivate the rollup
 * @param anchor the block after which the network follows the rollup; its mailbox is empty there
 * @param sequencer the address of the sequencer's signing key
 * @param coordinator may deliver messages to the rollup's mailbox
 * @param endpoint the sequencer's URL, as registered
 * @param startingSlot the first slot that the rollup takes part in
 * @param active false once it was deactivated; its entry stays for its past superblocks
 */
public record RegisteredRollup(
    ChainId chain,
    RollupKind kind,
    Address admin,
    BlockRef anchor,
    Address sequencer,
    Address coordinator,
    Address mailbox,
    String endpoint,
    Slot startingSlot,
    boolean active) {

  /** Returns a copy of this registry entry that is marked inactive. */
  public RegisteredRollup deactivated() {
    return new RegisteredRollup(
        chain, kind, admin, anchor, sequencer, coordinator, mailbox, endpoint, startingSlot, false);
  }

  /** Parses the endpoint, for which the registry accepts any text; empty unless it is HTTP(S). */
  public Optional<URI> httpEndpoint() {
    try {
      var address = new URI(endpoint);
      var isHttp = "http".equals(address.getScheme()) || "https".equals(address.getScheme());
      return isHttp && address.getHost() != null ? Optional.of(address) : Optional.empty();
    } catch (URISyntaxException _) {
      return Optional.empty();
    }
  }

  static RegisteredRollup of(AbiValues values) {
    return new RegisteredRollup(
        values.chainId(),
        values.kind(),
        values.address(),
        new BlockRef(new BlockNumber(values.number()), values.word()),
        values.address(),
        values.address(),
        values.address(),
        values.text(),
        values.slot(),
        values.flag());
  }
}
