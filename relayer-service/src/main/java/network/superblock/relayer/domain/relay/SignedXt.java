package network.superblock.relayer.domain.relay;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.XtRequest;

/**
 * An xT, with the data that the relayer needs to submit or cancel it.
 *
 * @param user the account whose reputation applies to the xT, if any
 * @param binding the hash that a cancellation signs
 */
public record SignedXt(XtRequest request, Optional<Address> user, Hash32 binding) {}
