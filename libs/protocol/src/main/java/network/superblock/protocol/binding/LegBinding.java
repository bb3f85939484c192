package network.superblock.protocol.binding;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.BAD_BINDING;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.DEADLINE_PASSED;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * The result of checking an xT's binding for one rollup. The sequencer and the block store run the
 * same check, so they agree on which xTs are valid. See docs/spec/xt.md, "The binding".
 */
public sealed interface LegBinding {

  /**
   * The clock skew tolerated when checking that an xT's deadline is at most an hour away. The queue
   * admitted the xT by its own clock, which may be ahead.
   */
  Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

  /** The xT's binding is valid, and the xT uses this rollup's real mailbox and router addresses. */
  record Valid(XtBinding binding) implements LegBinding {}

  /** The xT's binding is invalid, so no block may include it. The error names the transaction. */
  record Invalid(String message) implements LegBinding {}

  /** Validates a checked binding against one rollup's mailbox and router addresses. */
  static LegBinding of(BindingCheck check, ChainId chain, Address mailbox, Address router) {
    return switch (check) {
      case BindingCheck.Refused refused -> new Invalid(refused.message());
      case BindingCheck.Bound bound ->
          bound
              .checkAddresses(chain, mailbox, router)
              .<LegBinding>map(refused -> new Invalid(refused.message()))
              .orElse(new Valid(bound.binding()));
    };
  }

  /** Returns why a block with this timestamp must not include the xT, or empty if it may. */
  default Optional<VoteRefusal> refusal(Instant timestamp, Instant now) {
    return switch (this) {
      case Invalid(var message) -> Optional.of(new VoteRefusal(BAD_BINDING, message));
      case Valid(var binding) when binding.hasExpiredAt(timestamp) ->
          Optional.of(
              new VoteRefusal(
                  DEADLINE_PASSED,
                  "the block of %s comes after %s".formatted(timestamp, binding.deadline())));
      case Valid(var binding) when binding.isTooFarFrom(now.plus(CLOCK_TOLERANCE)) ->
          Optional.of(
              new VoteRefusal(
                  BAD_BINDING, "the deadline " + binding.deadline() + " is over an hour away"));
      case Valid _ -> Optional.empty();
    };
  }
}
