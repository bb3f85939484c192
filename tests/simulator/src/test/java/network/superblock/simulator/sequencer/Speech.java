package network.superblock.simulator.sequencer;

import java.util.List;
import network.superblock.protocol.message.ProtocolMessage;

/** What a sequencer writes to the topics where its protocol has it say something. */
public interface Speech {

  Speech HONEST = List::of;

  List<ProtocolMessage> instead(ProtocolMessage message);
}
