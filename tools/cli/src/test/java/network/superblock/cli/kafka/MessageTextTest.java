package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;

class MessageTextTest {

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);

  @Test
  void aStartNamesFewPlannedMessagesAndCountsMany() {
    assertThat(MessageText.of(start(0))).endsWith("starts on 1, 2");
    assertThat(MessageText.of(start(1))).endsWith("on 1, 2, message \"PING\" from 1 to 2");
    assertThat(MessageText.of(start(9))).endsWith("on 1, 2, with 9 messages");
  }

  private static StartSc start(int messages) {
    var leg = List.of(Bytes.fromHex("01"));
    var xt = new XtRequest(List.of(new TransactionRequest(A, leg), new TransactionRequest(B, leg)));
    var app = Address.fromHex("11".repeat(20));
    var header = new MailboxHeader(A, B, app, app, Hash32.ZERO, Bytes.of("PING".getBytes(UTF_8)));
    var plan = List.of(nCopies(messages, new MailboxMessage(header, Bytes.EMPTY)));
    return new StartSc(
        new InstanceId(new Slot(1), new SequenceNumber(0)),
        new Bundle(List.of(xt), plan, new TreeMap<>()));
  }
}
