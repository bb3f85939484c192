/** Validates the bindings of xTs and caches the results, so that a process checks each xT once. */
package network.superblock.service.binding;
