package network.superblock.acceptance;

import java.util.List;
import network.superblock.api.xt.XtReport;
import network.superblock.devnet.demo.Demo;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;

/** A demo xT that the queue has taken. */
record SentXt(TestDevnet network, Demo demo, XtRequest request) {

  static SentXt send(TestDevnet network, Demo demo, XtRequest request) {
    network.submit(request);
    return new SentXt(network, demo, request);
  }

  List<Bytes> transactionsOn(ChainId chain) {
    return request.transactionsOn(chain);
  }

  /** Waits until nothing changes any more, and returns the report. */
  XtReport end() {
    return network.queue().waitForEnd(request.id(), TestDevnet.LIMIT, _ -> {});
  }
}
