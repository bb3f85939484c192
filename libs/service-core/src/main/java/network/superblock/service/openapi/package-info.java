/** Derives each service's OpenAPI document from its controllers and their records. */
package network.superblock.service.openapi;
