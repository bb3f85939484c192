package network.superblock.preconfirmation.api;

import java.util.Optional;

/**
 * The ids of the published messages.
 *
 * @param peers it was sent to; of two messages the lower number
 */
public record PublishReceipt(
    Optional<MessageId> txList, Optional<MessageId> commitment, int peers) {}
