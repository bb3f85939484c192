/** Checks API keys, their roles and rate limits. */
package network.superblock.service.security;
