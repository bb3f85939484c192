/**
 * Judges the heads on L1 and the rollups' mailboxes, as a stranger can read them.
 *
 * <p>{@link Auditor} decides what an audit finds. The command line's {@code Audit} reads the nodes
 * for it.
 */
package network.superblock.cli.audit.domain;
