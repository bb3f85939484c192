/**
 * The Java SDK. Begin with {@link network.superblock.client.SuperblockClient}, and see
 * docs/apps/java.md.
 */
package network.superblock.client;
