/**
 * Holds the waiting offers and chooses those that start next. See docs/spec/publisher.md, P2.
 *
 * <p>{@link WaitingOffers} holds the offers, and {@link StartConditions} says when one may start.
 */
package network.superblock.slot.domain.scheduling;
