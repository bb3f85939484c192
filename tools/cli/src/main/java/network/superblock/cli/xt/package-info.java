/** Signs, submits, shows and follows xTs. */
package network.superblock.cli.xt;
