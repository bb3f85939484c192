/** The relayer's records. See docs/apps/orders.md. */
package network.superblock.api.order;
