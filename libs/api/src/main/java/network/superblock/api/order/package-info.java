/** The relayer's REST API records: orders, quotes and fees. See docs/apps/orders.md. */
package network.superblock.api.order;
