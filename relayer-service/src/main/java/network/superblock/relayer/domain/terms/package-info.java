/** Says which requests the relayer takes, what they cost, and how much it may spend unpaid. */
package network.superblock.relayer.domain.terms;
