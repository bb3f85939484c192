/** Implements the parts of Solidity's ABI encoding that the protocol needs. */
package network.superblock.ethereum.abi;
