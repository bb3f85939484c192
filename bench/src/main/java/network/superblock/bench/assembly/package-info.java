/** Measures closing a slot, assembling its superblock and checking its blocks. */
package network.superblock.bench.assembly;
