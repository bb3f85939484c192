/** Implements the synchronous composability protocol (SCP), the two-phase commit of one xT. */
package network.superblock.protocol.scp;
