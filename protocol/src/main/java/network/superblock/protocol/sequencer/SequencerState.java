package network.superblock.protocol.sequencer;

/**
 * A sequencer's place in the protocol. In each of them blocks come on time. See docs/protocol.md,
 * "The sequencer".
 */
public sealed interface SequencerState {

  /** Not in step with the publisher: no xT is run. */
  record Waiting(WaitReason reason) implements SequencerState {}

  /** Why a sequencer takes no xT. */
  enum WaitReason {
    READING("it reads the topics after its start"),
    NOT_JOINED("no slot has named the rollup so far"),
    NOT_NAMED("the slot does not name the rollup"),
    OUTDATED("the publisher speaks a newer protocol");

    private final String text;

    WaitReason(String text) {
      this.text = text;
    }

    /** For people. */
    public String text() {
      return text;
    }
  }

  /** No xT of the rollup is running: the next one may start. */
  sealed interface Ready extends SequencerState {}

  /** Nothing is owed to a sealed slot. */
  record BuildingFree() implements Ready {}

  /** Some xT of a sealed slot is in no accepted block of the rollup yet. */
  record Submission() implements Ready {}

  /** An xT of the rollup is running. */
  record BuildingLocked(XtRun run) implements SequencerState {}
}
