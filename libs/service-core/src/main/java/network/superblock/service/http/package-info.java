/** Gives all REST APIs the same errors, paging, event streams and JSON formats. */
package network.superblock.service.http;
