package network.superblock.sequencer.proxy;

import java.util.Optional;

/** Whether an unsupported hard fork affects a block. See docs/spec/op-stack.md, "Unknown forks". */
sealed interface ForkStatus {

  record Supported() implements ForkStatus {}

  /** op-node's fork schedule has never been read, so the rollup does not vote. */
  record Unread() implements ForkStatus {}

  /** An unsupported fork is near. The rollup stops voting, but still includes committed xTs. */
  record Near(String reason) implements ForkStatus {}

  /** An unsupported fork is active, so op-node gets the execution client's own block. */
  record Active(String reason) implements ForkStatus {}

  /** Returns why a possible unsupported hard fork keeps new xTs out of a block, if it does. */
  default Optional<String> objection() {
    return switch (this) {
      case Supported _ -> Optional.empty();
      case Unread _ ->
          Optional.of(
              "op-node's fork schedule has not been read yet: check the setting op-stack.op-node");
      case Near(var reason) -> Optional.of(reason);
      case Active(var reason) -> Optional.of(reason);
    };
  }
}
