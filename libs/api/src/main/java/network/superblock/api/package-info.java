/**
 * The records of the REST API, which the services write and their clients read. A field is always
 * present unless it is {@code @Nullable} or an {@code Optional}. The names of fields and of enum
 * constants are part of the API.
 */
package network.superblock.api;
