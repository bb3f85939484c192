package network.superblock.preconfirmation.api;

import java.util.Optional;

/**
 * The gossip message ids of a published transaction list, preconfirmation, or both.
 *
 * @param peers the number of recipients; the lower count if two messages were published
 */
public record PublishReceipt(
    Optional<MessageId> txList, Optional<MessageId> commitment, int peers) {}
