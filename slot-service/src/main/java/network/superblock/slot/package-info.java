/**
 * Runs a replica of the publisher, as leader or follower. The slot topic is its only store, and it
 * acts on a record only after Kafka has acknowledged it.
 *
 * <p>{@code PublisherLoop} takes messages and timers from one inbox, gives them to the {@code
 * Publisher}, and carries the effects out in order. Each Kafka reader has a thread that checks
 * signatures and fills the inbox. Followers replay the slot topic to reach the leader's state.
 *
 * <p>Each {@code StartSlot} carries the whole ledger, so a reader can start at any slot. With 1,000
 * rollups the record takes 0.4 MB. It grows to 1.4 MB if each rollup has 13 mailbox partners, and
 * to 5 MB if each has 60. On top of that, 20,000 unsettled xTs add 3 MB. Kafka limits the slot
 * topic by size instead of age, so the last {@code StartSlot} survives any outage.
 */
package network.superblock.slot;
