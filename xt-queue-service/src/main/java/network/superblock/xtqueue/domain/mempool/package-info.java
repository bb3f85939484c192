/**
 * Decides which xTs the queue admits, and their order. See docs/spec/queue.md, "Admission".
 *
 * <p>Admission works as in a mempool. {@link NonceBook} assigns each nonce to one xT, and {@link
 * ReputationBook} checks whether the signers' reputation covers an xT. {@link QueueRank} sorts by
 * arrival time, and a tip moves an xT forward by a limited amount.
 */
package network.superblock.xtqueue.domain.mempool;
