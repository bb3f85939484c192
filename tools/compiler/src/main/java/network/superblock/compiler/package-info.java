/** A Java compiler with Error Prone and NullAway, which Maven uses for the other modules. */
package network.superblock.compiler;
