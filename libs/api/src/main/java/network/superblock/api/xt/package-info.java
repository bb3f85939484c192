/** The queue's REST API records: unsigned xTs, submissions and status reports. */
package network.superblock.api.xt;
