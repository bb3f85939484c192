package network.superblock.protocol.leadership;

import network.superblock.protocol.Term;

/**
 * The replica that wrote a slot topic record, according to the record's signed headers.
 *
 * @param replica the replica's name, as in its leadership claim
 */
public record Leader(Term term, String replica) {}
