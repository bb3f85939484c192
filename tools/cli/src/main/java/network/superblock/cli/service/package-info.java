/** Calls the REST API and checks the network's dependencies. */
package network.superblock.cli.service;
