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
import network.superblock.ethereum.block.CallFrame;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Reads a transaction's use of a mailbox from its call trace and logs. See docs/protocol.md, "The
 * mailbox".
 */
public record MailboxView(ChainId chain, Address mailbox) {

  /** The place of {@code writtenBefore} among the arguments of {@code MessageNotFound}. */
  private static final int WRITTEN_BEFORE = 6;

  /**
   * A read of a missing message.
   *
   * @param writesBefore the messages written before it, although the revert undid them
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
   * Reads the data of a {@code MessageNotFound}; empty for all other data. Never throws. A contract
   * may forge such data, which is harmless: a leg commits only if its receipts hold every message
   * that was sent for it.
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

  /** IMailbox.sol describes the format. */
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

  /**
   * Finds the last message that a failed transaction missed. If a contract caught the miss and
   * failed for another reason, waiting for the message is useless but safe.
   */
  public Optional<MissingRead> missingReadOf(CallFrame root) {
    return root.failed() ? missingIn(root) : Optional.empty();
  }

  private Optional<MissingRead> missingIn(CallFrame frame) {
    if (frame.runs(mailbox)
        && frame.failed()
        && !frame.kind().runsInTheCallersName()
        && Revert.of(frame.output()) instanceof Revert.MessageNotFound(var header)) {
      return Optional.of(new MissingRead(header, List.of()));
    }
    var calls = frame.calls();
    for (var i = calls.size() - 1; i >= 0; i--) {
      var found = missingIn(calls.get(i));
      if (found.isPresent()) {
        var before = calls.subList(0, i);
        return found.map(missing -> new MissingRead(missing.header(), writes(before, missing)));
      }
    }
    return Optional.empty();
  }

  /** Logs of undone calls are not in a trace, so these writes are read from the calls' inputs. */
  private List<MailboxMessage> writes(List<CallFrame> before, MissingRead within) {
    var writes = new ArrayList<MailboxMessage>();
    before.stream().flatMap(CallFrame::lasting).flatMap(this::write).forEach(writes::add);
    writes.addAll(within.writesBefore());
    return writes;
  }

  private Stream<MailboxMessage> write(CallFrame frame) {
    if (!frame.runs(mailbox) || frame.kind() != CallFrame.Kind.CALL) {
      return Stream.empty();
    }
    return writtenBy(frame.input(), frame.from()).stream();
  }

  /** Returns the message if the input is a well-formed call of {@code write}. */
  Optional<MailboxMessage> writtenBy(Bytes input, Address caller) {
    var selector = input.slice(0, Math.min(Abi.SELECTOR_SIZE, input.size()));
    if (!selector.equals(ContractArtifact.MAILBOX.selector("write"))) {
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
