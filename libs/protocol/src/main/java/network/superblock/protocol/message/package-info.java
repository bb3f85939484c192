/**
 * Defines the messages between the publisher, the sequencers and the users.
 *
 * <p>The messages are one sealed family, so that the compiler finds each switch that lacks a new
 * one. Outside a named module, Java keeps such a family in one package. The values that the
 * messages carry lie in the subpackages, and none of those depends on this package.
 */
package network.superblock.protocol.message;
