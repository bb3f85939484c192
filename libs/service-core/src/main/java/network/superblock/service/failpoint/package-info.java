/** Lets tests kill or pause a service at named points. Production cannot enable them. */
package network.superblock.service.failpoint;
