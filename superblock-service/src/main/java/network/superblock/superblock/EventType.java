package network.superblock.superblock;

import java.util.Arrays;

/** The types of events. Their names are part of the API. */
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
  ROLL_BACK_FINALIZED("rollback-finalized");

  private final String typeName;

  EventType(String typeName) {
    this.typeName = typeName;
  }

  /** Returns the type's name in the event stream and in the database. */
  public String typeName() {
    return typeName;
  }

  /** Finds a type by its name, or throws an {@link IllegalArgumentException}. */
  public static EventType named(String typeName) {
    return Arrays.stream(values())
        .filter(type -> type.typeName.equals(typeName))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no event is named " + typeName));
  }
}
