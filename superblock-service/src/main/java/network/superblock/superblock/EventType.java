package network.superblock.superblock;

import java.util.Arrays;

/** The types of superblock and rollback events. Their names are part of the REST API. */
public enum EventType {
  QUEUED("superblock-queued"),
  REFUSED("superblock-refused"),
  SENT("superblock-sent"),
  INCLUDED("superblock-included"),
  FINALIZED("superblock-finalized"),
  REORGED("superblock-reorged"),
  MISMATCHED("superblock-mismatched"),
  ROLLED_BACK("superblock-rolled-back"),
  ROLL_BACK_SEEN("rollback-seen"),
  ROLL_BACK_REORGED_OUT("rollback-reorged-out"),
  ROLL_BACK_FINALIZED("rollback-finalized"),
  REBUILD_REQUESTED("rebuild-requested");

  private final String typeName;

  EventType(String typeName) {
    this.typeName = typeName;
  }

  /** Returns the event type's name as used in server-sent events and in the database. */
  public String typeName() {
    return typeName;
  }

  /** Returns the event type with this name, or throws {@link IllegalArgumentException}. */
  public static EventType named(String typeName) {
    return Arrays.stream(values())
        .filter(type -> type.typeName.equals(typeName))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no event is named " + typeName));
  }
}
