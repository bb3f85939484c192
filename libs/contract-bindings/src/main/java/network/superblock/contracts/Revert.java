package network.superblock.contracts;

import static java.util.stream.Collectors.joining;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.mailbox.MailboxHeader;
import tools.jackson.databind.JsonNode;

/** The reason for a revert, decoded from the return data. */
public sealed interface Revert {

  /** Describes the revert in a short text that is safe to display, whatever the revert data. */
  String text();

  /** The mailbox has no message with this header. */
  record MessageNotFound(MailboxHeader header) implements Revert {
    @Override
    public String text() {
      return "no message from chain %s, sender %s, to chain %s, receiver %s, session %s, label %s"
          .formatted(
              header.source(),
              header.sender(),
              header.destination(),
              header.receiver(),
              header.session(),
              UntrustedText.wordOrHex(header.label()));
    }
  }

  /** A custom error of one of the project's contracts, for example {@code NotPublisher}. */
  record Custom(String name, List<Argument> arguments) implements Revert {
    public Custom {
      arguments = List.copyOf(arguments);
    }

    @Override
    public String text() {
      return UntrustedText.clean(
          arguments.stream()
              .map(argument -> argument.name() + ": " + argument.value())
              .collect(joining(", ", name + "(", ")" + remedy())));
    }

    /** Says what to do about an error that only a rollup's admin can remove. */
    private String remedy() {
      return name.equals("LimitNotChosen")
          ? ": the admins of both rollups must first choose this token's hourly limit, with 'superblock rollup limit'"
          : "";
    }
  }

  /** A custom error's argument: numbers in decimal, bytes and addresses in 0x-hex. */
  record Argument(String name, String value) {}

  /** A revert with a string, as from {@code require(condition, "reason")}. */
  record Reason(String text) implements Revert {
    public Reason {
      text = UntrustedText.clean(text);
    }
  }

  /** A Solidity panic: 0x11 is an overflow, 0x12 a division by zero, and so on. */
  record Panic(BigInteger code) implements Revert {
    @Override
    public String text() {
      return "panic 0x" + code.toString(16);
    }
  }

  /** Any other revert: one without data, as when out of gas, or a third party's custom error. */
  record Unknown(Bytes data) implements Revert {
    @Override
    public String text() {
      return data.isEmpty()
          ? "reverted without a reason"
          : "reverted with " + UntrustedText.hex(data);
    }
  }

  /** Reads the return data of a call that reverted. Never throws: anyone can write such data. */
  static Revert of(Bytes data) {
    if (data.size() < Abi.SELECTOR_SIZE) {
      return new Unknown(data);
    }
    var selector = data.slice(0, Abi.SELECTOR_SIZE);
    var arguments = data.slice(Abi.SELECTOR_SIZE, data.size());
    var values = new AbiValues(arguments);
    try {
      if (selector.equals(Abi.selector("Error(string)"))) {
        return new Reason(values.text());
      }
      if (selector.equals(Abi.selector("Panic(uint256)"))) {
        return new Panic(values.integer());
      }
      var error = ContractArtifact.error(selector);
      if (error.isEmpty()) {
        return new Unknown(data);
      }
      var custom = custom(error.get(), values);
      return custom.name().equals("MessageNotFound") ? notFound(arguments, custom) : custom;
    } catch (AbiMismatchException _) {
      return new Unknown(data);
    }
  }

  /**
   * Decodes the mailbox's {@code MessageNotFound} error into the missing message's header. A
   * malformed header counts as an ordinary revert, because no rollup could send such a message.
   */
  private static Revert notFound(Bytes arguments, Custom otherwise) {
    var v = new AbiValues(arguments);
    try {
      return new MessageNotFound(
          new MailboxHeader(
              v.chainId(), v.chainId(), v.address(), v.address(), v.word(), v.bytes()));
    } catch (AbiMismatchException _) {
      return otherwise;
    }
  }

  private static Custom custom(JsonNode error, AbiValues values) {
    var arguments = new ArrayList<Argument>();
    for (var input : error.required("inputs")) {
      var value =
          switch (input.required("type").stringValue()) {
            case "address" -> values.address();
            case "bytes" -> UntrustedText.hex(values.bytes());
            case "bytes32" -> values.word();
            case "string" -> values.text();
            default -> values.integer();
          };
      arguments.add(new Argument(input.required("name").stringValue(), value.toString()));
    }
    return new Custom(error.required("name").stringValue(), arguments);
  }
}
