/**
 * Runs slots and decides xTs. See docs/spec/publisher.md, "The publisher".
 *
 * <p>This package holds {@link Publisher} and its transition table. No subpackage depends on it.
 *
 * <p>{@link Publisher} decides who leads, which xTs start and commit, and what settles. It changes
 * its own fields, so only one thread may use it: in the service, that of {@code PublisherLoop}.
 * {@link SlotProtocol} holds the specification's rows, such as P3.
 *
 * <p>The slot topic is the publisher's write-ahead log and its only store. Followers replay it with
 * {@link SlotLogApplier} to reach the leader's state.
 */
package network.superblock.slot.domain;
