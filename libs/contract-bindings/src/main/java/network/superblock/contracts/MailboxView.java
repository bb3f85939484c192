package network.superblock.contracts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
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
    } catch (network.superblock.ethereum.abi.MalformedAbiException e) {
      throw new IllegalStateException("the contract at " + mailbox + " is no mailbox", e);
    }
  }
}
