package network.superblock.relayer.domain.relay;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/**
 * An action of the service for a request. The service stores all changes of a step before it runs
 * any of the step's other effects.
 */
public sealed interface RelayEffect {

  /** Stores a relay's next version. */
  record Store(Relay relay, Authorization.Payload payload, Optional<SignedXt> xt)
      implements RelayEffect {}

  /** Deletes a relay that has ended as if it had never arrived. */
  record Delete(Relay relay) implements RelayEffect {}

  /** Ends the work on a request, and tells those who wait for it. */
  record Respond(Hash32 id, Outcome outcome) implements RelayEffect {}

  /** Counts an xT that this event has ended. */
  record CountXt(RelayEvent end) implements RelayEffect {}

  /** An effect that blocks, and then gives one {@link RelayInput}. */
  sealed interface Call extends RelayEffect {}

  /** Reads a request and the others with its nonce. */
  record Load(Relay.Request request, Purpose purpose) implements Call {}

  /** Has the queue prepare a request's xT, and signs it with a key. */
  record Prepare(Relay relay, Address key, boolean mayUseQuote) implements Call {}

  /**
   * Submits a relay's xT.
   *
   * @param xt empty to read the stored one
   * @param waits whether to wait some seconds for the xT to commit or fail
   * @param cancelFirst the relays whose xTs have its user's nonce
   */
  record Submit(Relay relay, Optional<SignedXt> xt, boolean waits, List<Relay> cancelFirst)
      implements Call {}

  record Poll(List<XtId> xts) implements Call {}

  record ReadNonces(ChainId chain, List<Address> accounts) implements Call {}

  /** Sends a held transaction to the mempool, unless it would take effect there without its xT. */
  record Forward(Relay relay) implements Call {}

  /** Reads what a sponsored xT has cost. */
  record ReadReceipts(Relay relay) implements Call {}

  /** Asks the queue to cancel a relay's xT. A poll shows the result. */
  record Cancel(Relay relay) implements RelayEffect {}
}
