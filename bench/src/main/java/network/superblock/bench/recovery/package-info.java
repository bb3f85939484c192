/** Measures how long a killed service takes to work again. */
package network.superblock.bench.recovery;
