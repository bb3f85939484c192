package network.superblock.messages;

import static java.util.stream.Collectors.toUnmodifiableSet;
import static network.superblock.messages.Role.BLOCK_STORE_SERVICE;
import static network.superblock.messages.Role.P2P_GATEWAY;
import static network.superblock.messages.Role.SEQUENCER;
import static network.superblock.messages.Role.SLOT_SERVICE;
import static network.superblock.messages.Role.SUPERBLOCK_SERVICE;
import static network.superblock.messages.Role.XT_QUEUE_SERVICE;

import java.util.Set;
import java.util.stream.Stream;

/**
 * Says which role may write which message to each topic. See docs/spec/messages.md, "Envelopes".
 */
final class WritePermissions {

  private WritePermissions() {}

  static Set<Role> writersOf(Topic topic) {
    return Stream.of(Role.values())
        .filter(role -> !of(topic, role).isEmpty())
        .collect(toUnmodifiableSet());
  }

  static Set<MessageType> of(Topic topic, Role role) {
    return switch (topic) {
      case SLOT ->
          grant(
              role == SLOT_SERVICE,
              MessageType.LEADER_CLAIM,
              MessageType.START_SLOT,
              MessageType.ROLL_BACK_AND_START_SLOT,
              MessageType.START_SC,
              MessageType.VOTE_RELEASED,
              MessageType.DECIDED,
              MessageType.XTS_OVERDUE,
              MessageType.REQUEST_SEAL,
              MessageType.SLOT_CLOSED);
      case HEARTBEAT -> grant(role == SLOT_SERVICE, MessageType.LEADER_CLAIM);
      case VOTE ->
          grant(
              role == SEQUENCER,
              MessageType.VOTE,
              MessageType.VOTE_WITHDRAWN,
              MessageType.PRE_COMMIT_RESPONSE,
              MessageType.SEQUENCER_CLAIM);
      case BLOCK ->
          grant(
              role == SEQUENCER,
              MessageType.L2_BLOCK,
              MessageType.L2_BLOCK_REQUEST,
              MessageType.REWIND_REPORT,
              MessageType.FINALITY_REPORT,
              MessageType.SEQUENCER_CLAIM);
      case BLOCK_VERDICT ->
          grant(role == BLOCK_STORE_SERVICE, MessageType.BLOCK_VERDICT, MessageType.L2_BLOCK);
      case XT ->
          grant(
              role == XT_QUEUE_SERVICE,
              MessageType.XT_REQUEST,
              MessageType.XT_OFFER,
              MessageType.XT_CANCELLATION);
      case SUPERBLOCK ->
          grant(
              role == SUPERBLOCK_SERVICE,
              MessageType.SUPERBLOCK_STATUS,
              MessageType.SETTLEMENT_EVENT);
      case PRECONF_COMMITMENT ->
          grant(role == P2P_GATEWAY || role == SEQUENCER, MessageType.PRECONF_COMMITMENT);
      case PRECONF_TXLIST ->
          grant(role == P2P_GATEWAY || role == SEQUENCER, MessageType.PRECONF_TXLIST);
    };
  }

  private static Set<MessageType> grant(boolean granted, MessageType... types) {
    return granted ? Set.of(types) : Set.of();
  }
}
