package network.superblock.api.gateway;

/**
 * The result of gossiping a preconfirmation message.
 *
 * @param peers how many peers it was sent to; for a commitment sent with its transaction list, the
 *     lower of the two counts
 */
public record PublishResponse(int peers) {}
