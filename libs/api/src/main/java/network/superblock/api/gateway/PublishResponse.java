package network.superblock.api.gateway;

/** Says to how many peers a publication went. */
public record PublishResponse(int peers) {}
