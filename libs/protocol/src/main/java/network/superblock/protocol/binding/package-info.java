/**
 * Ties the transactions of an xT together, so that nobody can run a part of it as an xT.
 *
 * <p>{@link BindingCheck} decides whether an xT was signed as a whole. The queue runs it at
 * admission, a sequencer when it reads the xT from Kafka, and the block store when it validates a
 * block.
 */
package network.superblock.protocol.binding;
