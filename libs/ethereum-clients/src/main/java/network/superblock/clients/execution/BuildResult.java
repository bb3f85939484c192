package network.superblock.clients.execution;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/** The result of building a block. */
public sealed interface BuildResult {

  /** The block is built. The client has neither executed it again nor adopted it. */
  record Built(Payload payload) implements BuildResult {}

  /** The block's parent is not the client's head. */
  record OtherHead() implements BuildResult {}

  /** The pool part would run so long that the block would be late, so no block was built. */
  record TooSlow() implements BuildResult {}

  /**
   * The client refused a transaction and built no block. A build without that sender's transactions
   * may succeed.
   *
   * @param sender whose transaction it is, where the client says so
   * @param reason in the client's words
   */
  record Refused(Cause cause, Optional<Address> sender, String reason) implements BuildResult {

    private static final Pattern ADDRESS = Pattern.compile("0x[0-9a-fA-F]{40}\\b");

    private static final Pattern HASH = Pattern.compile("tx: (0x[0-9a-f]{64})\\b");

    /** Returns the hash of the refused transaction, if the reason names it as op-geth does. */
    public Optional<Hash32> transaction() {
      var hash = HASH.matcher(reason);
      return hash.find() ? Optional.of(Hash32.fromHex(hash.group(1))) : Optional.empty();
    }

    /** Reads the cause and the sender from an error of geth or op-geth. */
    public static Refused inGethsWords(String reason) {
      var sender = ADDRESS.matcher(reason);
      return new Refused(
          causeOf(reason.toLowerCase(Locale.ROOT)),
          sender.find() ? Optional.of(Address.fromHex(sender.group())) : Optional.empty(),
          reason);
    }

    private static Cause causeOf(String reason) {
      if (reason.contains("insufficient funds")) {
        return Cause.UNFUNDED;
      }
      if (reason.contains("nonce too high")) {
        return Cause.NONCE_TOO_HIGH;
      }
      return reason.contains("gas limit reached") ? Cause.BLOCK_FULL : Cause.INVALID;
    }
  }

  /** Why a transaction cannot be in a block. */
  enum Cause {
    /** The sender cannot pay for it. If that is the coordinator, an operator must fund it. */
    UNFUNDED,
    /** The block has no gas left for it, which says nothing of the transaction itself. */
    BLOCK_FULL,
    /** An earlier transaction of its sender is missing. */
    NONCE_TOO_HIGH,
    /** Anything else, such as a nonce that is used. */
    INVALID
  }
}
