/** Defines the settings, commands, events and errors of the preconfirmation SDK. */
package network.superblock.preconfirmation.api;
