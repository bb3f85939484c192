package network.superblock.service.kafka;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;

/** Messages for the tests that do not care what a record says. */
final class Messages {

  static final ChainId A = new ChainId(77777);
  static final ChainId B = new ChainId(88888);

  private Messages() {}

  static XtRequest xt(int n) {
    return new XtRequest(
        List.of(
            new TransactionRequest(A, List.of(Bytes.of((byte) (n >> 8), (byte) n))),
            new TransactionRequest(B, List.of(Bytes.of((byte) 2)))));
  }

  static OutgoingMessage outgoing(int n) {
    return OutgoingMessage.of(Topic.XT, xt(n));
  }
}
