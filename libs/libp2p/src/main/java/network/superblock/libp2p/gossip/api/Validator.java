package network.superblock.libp2p.gossip.api;

import java.util.concurrent.CompletionStage;

/**
 * Validates each message of a gossip topic once. Called on a virtual thread; several validations
 * may be pending at a time. A message awaits its result for at most two minutes.
 */
@FunctionalInterface
public interface Validator {

  CompletionStage<Verdict> validate(ReceivedMessage message);
}
