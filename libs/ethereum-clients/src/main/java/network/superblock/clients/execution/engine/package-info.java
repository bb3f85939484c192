/**
 * The Engine API's calls and structures since Prague. Types and fields have the names of <a
 * href="https://github.com/ethereum/execution-apis/tree/main/src/engine">the specification</a>.
 */
package network.superblock.clients.execution.engine;
