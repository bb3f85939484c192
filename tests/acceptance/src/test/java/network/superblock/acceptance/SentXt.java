package network.superblock.acceptance;

import java.util.List;
import network.superblock.devnet.demo.Demo;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/** A demo xT that the queue has taken. */
record SentXt(Queue queue, Demo demo, XtRequest request) {

  static SentXt send(Queue queue, Demo demo, XtRequest request) {
    queue.submit(request);
    return new SentXt(queue, demo, request);
  }

  List<Bytes> transactionsOn(ChainId chain) {
    return request.transactionsOn(chain);
  }

  /** Waits until nothing changes any more, and returns the report. */
  JsonNode end() {
    return queue.end(request.id());
  }
}
