package network.superblock.xtqueue.domain.mempool;

import java.util.Optional;

/** An admission rule that an xT violates, with a human-readable detail. */
public record Objection(AdmissionRefusal reason, String detail) {

  static Optional<Objection> of(AdmissionRefusal reason, String detail) {
    return Optional.of(new Objection(reason, detail));
  }
}
