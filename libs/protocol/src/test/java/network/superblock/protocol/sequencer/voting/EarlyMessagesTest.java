package network.superblock.protocol.sequencer.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.vote.CircMessage;
import org.junit.jupiter.api.Test;

class EarlyMessagesTest {
  private static final InstanceId INSTANCE = new InstanceId(new Slot(7), new SequenceNumber(0));
  private static final ChainId HONEST = new ChainId(2);
  private static final ChainId FLOODER = new ChainId(3);

  private final EarlyMessages early = new EarlyMessages();

  @Test
  void aSourceOfLargeMessagesLosesOnlyItsOwn() {
    early.add(batch(HONEST, 100));
    for (var i = 0; i < 50; i++) {
      early.add(batch(FLOODER, 1_000_000));
    }

    assertThat(early.take(INSTANCE))
        .extracting(circ -> circ.message().header().source())
        .containsExactly(HONEST, FLOODER, FLOODER, FLOODER, FLOODER, FLOODER, FLOODER);
  }

  private static CircBatch batch(ChainId source, int bytes) {
    var contract = Address.fromHex("11".repeat(20));
    var header =
        new MailboxHeader(source, new ChainId(1), contract, contract, Hash32.ZERO, Bytes.EMPTY);
    var message = new MailboxMessage(header, Bytes.of(new byte[bytes]));
    return new CircBatch(INSTANCE, List.of(new CircMessage(new XtId(Hash32.ZERO), message)));
  }
}
