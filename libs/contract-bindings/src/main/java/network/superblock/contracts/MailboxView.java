package network.superblock.contracts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiReader;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Reads a transaction's use of a mailbox from its logs and revert data. See docs/spec/mailbox.md,
 * "The mailbox".
 */
public record MailboxView(ChainId chain, Address mailbox) {

  /** The function selector of the mailbox's {@code read}. */
  public static final Bytes READ = ContractArtifact.MAILBOX.selector("read");

  /** The function selector of the mailbox's {@code write}. */
  public static final Bytes WRITE = ContractArtifact.MAILBOX.selector("write");

  /**
   * The index of the argument of the mailbox's {@code MessageNotFound} error that lists the
   * transaction's earlier writes.
   */
  private static final int WRITTEN_BEFORE = 6;

  /**
   * A leg's attempt to read a mailbox message that has not been delivered.
   *
   * @param writesBefore the messages that the transaction had written before the read reverted it
   */
  public record MissingRead(MailboxHeader header, List<MailboxMessage> writesBefore) {
    public MissingRead {
      writesBefore = List.copyOf(writesBefore);
    }
  }

  /** Returns the transaction's mailbox accesses, in order. */
  public List<MailboxAccess> accessesOf(List<ContractLog> logs) {
    return logs.stream()
        .filter(log -> log.contract().equals(mailbox))
        .flatMap(this::access)
        .toList();
  }

  /**
   * Decodes the mailbox's {@code MessageNotFound} error, which also lists the messages that the
   * transaction wrote before it reverted. Returns empty for other revert data, and never throws. A
   * forged error is harmless, because a leg commits only if its receipts confirm those messages.
   */
  public Optional<MissingRead> missingReadIn(Bytes revertData) {
    if (!(Revert.of(revertData) instanceof Revert.MessageNotFound(var header))) {
      return Optional.empty();
    }
    try {
      var arguments = new AbiReader(revertData.slice(Abi.SELECTOR_SIZE, revertData.size()));
      return writesIn(arguments.bytes(WRITTEN_BEFORE)).map(it -> new MissingRead(header, it));
    } catch (MalformedAbiException | AbiMismatchException _) {
      return Optional.empty();
    }
  }

  /** Parses the outgoing messages that a mailbox {@code MessageNotFound} error lists. */
  private Optional<List<MailboxMessage>> writesIn(Bytes list) {
    var writes = new ArrayList<MailboxMessage>();
    for (var at = 0; at < list.size(); ) {
      var input = at + 2 * AbiWord.SIZE;
      var head = new AbiValues(list.slice(at, Math.min(input, list.size())));
      var caller = head.address();
      var size = head.number();
      if (size > list.size() - input) {
        return Optional.empty();
      }
      var written = writtenBy(list.slice(input, input + (int) size), caller);
      if (written.isEmpty()) {
        return Optional.empty();
      }
      writes.add(written.get());
      at = input + Math.ceilDiv((int) size, AbiWord.SIZE) * AbiWord.SIZE;
    }
    return Optional.of(writes);
  }

  /** Decodes the message from calldata of the mailbox's {@code write}; empty for other input. */
  Optional<MailboxMessage> writtenBy(Bytes input, Address caller) {
    var selector = input.slice(0, Math.min(Abi.SELECTOR_SIZE, input.size()));
    if (!selector.equals(WRITE)) {
      return Optional.empty();
    }
    var v = new AbiValues(input.slice(Abi.SELECTOR_SIZE, input.size()));
    try {
      var header = new MailboxHeader(chain, v.chainId(), caller, v.address(), v.word(), v.bytes());
      return Optional.of(new MailboxMessage(header, v.bytes()));
    } catch (AbiMismatchException _) {
      return Optional.empty();
    }
  }

  private Stream<MailboxAccess> access(ContractLog log) {
    try {
      return MailboxEvent.read(chain, log.topics(), log.data())
          .flatMap(event ->
              event instanceof MailboxAccess access ? Optional.of(access) : Optional.empty())
          .stream();
    } catch (MalformedAbiException e) {
      throw new IllegalStateException("the contract at " + mailbox + " is no mailbox", e);
    }
  }
}
