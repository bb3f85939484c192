/** The compiler that Maven builds the other modules with. */
package network.superblock.compiler;
