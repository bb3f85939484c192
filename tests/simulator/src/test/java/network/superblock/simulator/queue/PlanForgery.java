package network.superblock.simulator.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.XtRequest;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.ethereum.Transactions;

/** A dishonest queue or publisher can change the planned messages of an xT in these ways. */
public enum PlanForgery {
  /** Each message holds an invented number. */
  OTHER_DATA,
  REVERSED,
  /** The last message is missing. */
  DROPPED,
  /** The plan has all messages of the scripts, so those of a deadlock justify each other. */
  SCRIPTED;

  /** Forges the plans of the chosen xTs. */
  public Bundle applyTo(Bundle honest, Predicate<XtId> isChosen, Transactions transactions) {
    var messages = new ArrayList<>(honest.messages());
    for (var position = 0; position < honest.size(); position++) {
      var xt = honest.xts().get(position);
      if (isChosen.test(xt.id())) {
        messages.set(position, forged(xt, messages.get(position), transactions));
      }
    }
    return new Bundle(honest.xts(), messages, honest.bases(), honest.logs());
  }

  private List<MailboxMessage> forged(
      XtRequest xt, List<MailboxMessage> honest, Transactions transactions) {
    return switch (this) {
      case OTHER_DATA ->
          honest.stream()
              .map(message -> new MailboxMessage(message.header(), PlanningNode.INVENTION))
              .toList();
      case REVERSED -> honest.reversed();
      case DROPPED -> honest.subList(0, Math.max(0, honest.size() - 1));
      case SCRIPTED -> transactions.scriptedWrites(xt);
    };
  }
}
