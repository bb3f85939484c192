/** Binds the operator's settings and checks them when a service starts. */
package network.superblock.service.settings;
