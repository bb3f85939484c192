/** Checks the bindings of xTs, once for each process. */
package network.superblock.service.binding;
