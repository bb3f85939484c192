/** Drives a headless Chromium through the DevTools protocol. */
package network.superblock.devnet.browser;
