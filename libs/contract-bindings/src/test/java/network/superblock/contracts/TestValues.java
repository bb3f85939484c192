package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.mailbox.MailboxEvent;

/** Short ways to write the values that tests need. */
final class TestValues {

  private TestValues() {}

  static Bytes text(String text) {
    return Bytes.of(text.getBytes(UTF_8));
  }

  /** What a log entry of the mailbox on {@code chain} says. */
  static MailboxEvent event(ChainId chain, ContractLog log) {
    try {
      return MailboxEvent.read(chain, log.topics(), log.data()).orElseThrow();
    } catch (MalformedAbiException e) {
      throw new AssertionError(e);
    }
  }
}
