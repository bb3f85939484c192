package network.superblock.xtqueue.domain.mempool;

import java.util.Optional;

/** A rule of admission that an xT breaks. The detail is for people. */
public record Objection(AdmissionRefusal reason, String detail) {

  static Optional<Objection> of(AdmissionRefusal reason, String detail) {
    return Optional.of(new Objection(reason, detail));
  }
}
