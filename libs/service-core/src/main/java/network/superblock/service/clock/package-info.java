/** Provides the services' clock. No other package reads the system time. */
package network.superblock.service.clock;
