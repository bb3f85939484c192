/** Stores the queue in Postgres. Every writer first locks the row in the table {@code queue}. */
package network.superblock.xtqueue.postgres;
