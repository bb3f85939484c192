/**
 * Audits the settled heads on L1 and the rollups' mailboxes, using only public data.
 *
 * <p>{@link Auditor} computes the findings. The {@code Audit} command fetches its input from the
 * nodes.
 */
package network.superblock.cli.audit.domain;
