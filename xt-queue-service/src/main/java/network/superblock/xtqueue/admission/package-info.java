/** Checks submitted xTs and admits or refuses them. */
package network.superblock.xtqueue.admission;
