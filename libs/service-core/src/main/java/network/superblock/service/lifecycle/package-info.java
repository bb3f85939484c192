/** Starts a service, waits for its dependencies and stops it. */
package network.superblock.service.lifecycle;
