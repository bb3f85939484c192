/** Holds the Spring Boot code that all services share. */
package network.superblock.service;
