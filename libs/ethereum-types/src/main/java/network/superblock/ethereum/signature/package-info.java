/** Signs with Ethereum keys and recovers a signer's address. */
package network.superblock.ethereum.signature;
