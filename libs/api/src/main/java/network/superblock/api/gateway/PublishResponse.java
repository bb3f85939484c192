package network.superblock.api.gateway;

/**
 * The result of a publication.
 *
 * @param peers to how many peers it was sent; for a commitment with its list, the lower of the two
 *     counts
 */
public record PublishResponse(int peers) {}
