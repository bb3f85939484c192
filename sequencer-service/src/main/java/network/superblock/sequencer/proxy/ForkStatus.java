package network.superblock.sequencer.proxy;

import java.util.Optional;

/**
 * Says how a block stands to the forks that we do not support. See docs/spec/op-stack.md, "Unknown
 * forks".
 */
sealed interface ForkStatus {

  record Supported() implements ForkStatus {}

  /** op-node has never told its schedule, so the rollup casts no vote. */
  record Unread() implements ForkStatus {}

  /** Such a fork comes soon. The rollup casts no vote, and still delivers what it owes. */
  record Near(String reason) implements ForkStatus {}

  /** The block belongs to such a fork, so op-node gets the client's own. */
  record Active(String reason) implements ForkStatus {}

  /** Says why the block takes no new xT; empty if it takes some. */
  default Optional<String> objection() {
    return switch (this) {
      case Supported _ -> Optional.empty();
      case Unread _ ->
          Optional.of("op-node has not told its forks yet: check the setting op-stack.op-node");
      case Near(var reason) -> Optional.of(reason);
      case Active(var reason) -> Optional.of(reason);
    };
  }
}
