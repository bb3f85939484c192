/** Reads the text files that users save, for the services and the CLI alike. */
package network.superblock.messages.file;
