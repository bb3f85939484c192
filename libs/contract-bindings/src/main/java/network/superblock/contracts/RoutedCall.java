package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;
import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * A cross-rollup contract call, decoded from a mailbox message of the CallRouter contract.
 * CallRouter.sol, TokenBridge.sol and RemoteAccount.sol describe the encodings.
 *
 * @param target the contract that CallRouter calls
 * @param app the final recipient if the target only forwards the call, as the token bridge does;
 *     otherwise the target
 * @param selector the first bytes of the app's input, four at most
 */
public record RoutedCall(Address target, Address app, Bytes selector) {

  private static final byte CALL = 0;
  private static final byte RETURN = 1;
  private static final byte POST = 2;
  private static final int CALL_HEAD = 41;
  private static final int INPUT_AT = 12;
  private static final int AMOUNT_AT = 33;
  private static final int OUTPUT_AT = 85;
  private static final int BRIDGE_HEAD = 106;
  private static final int LISTED_CALL_HEAD = 45;
  private static final byte EXACT_AMOUNT = 2;
  private static final int RECIPIENT_END = 100;
  private static final Bytes RECEIVE_MESSAGE = ContractArtifact.TOKEN.selector("receiveMessage");

  /**
   * Decodes the calls in a mailbox message: one, or the token bridge's list. Other messages have
   * none.
   *
   * @param bridges every version of the token bridge
   */
  public static List<RoutedCall> of(
      MailboxMessage message, Address router, List<Address> bridges, Address adapter) {
    var data = message.data();
    if (!isCall(message, router)) {
      return List.of();
    }
    var target = addressBefore(CALL_HEAD, data);
    var input = data.slice(CALL_HEAD, data.size());
    if (bridges.contains(target)
        && TOKEN_BRIDGE.isCallOf("receiveCall", input)
        && input.size() >= BRIDGE_HEAD + LISTED_CALL_HEAD) {
      return listedIn(input, target);
    }
    if (target.equals(adapter)
        && ERC7786_ADAPTER.isCallOf("deliver", input)
        && input.size() >= RECIPIENT_END) {
      var app = addressBefore(RECIPIENT_END, input);
      return List.of(new RoutedCall(target, app, RECEIVE_MESSAGE));
    }
    return List.of(new RoutedCall(target, target, selectorAt(0, input)));
  }

  /**
   * Returns true for the token bridge's {@code createWrapper} call, which deploys a wrapped token
   * on the destination rollup before that token's first transfer.
   */
  public boolean createsWrapper() {
    return selector.equals(TOKEN_BRIDGE.selector("createWrapper"));
  }

  /**
   * Returns whether a message has a bridge move tokens away from their home rollup, or asks for a
   * route's proceeds in such tokens.
   */
  public static boolean isDeposit(MailboxMessage message, Address router, List<Address> bridges) {
    var data = message.data();
    if (!isCall(message, router) || !bridges.contains(addressBefore(CALL_HEAD, data))) {
      return false;
    }
    var input = data.slice(CALL_HEAD, data.size());
    // A token's first byte is 0 if its home is the sending rollup, and 1 if it is the receiving
    // one.
    return (isRoute(input) || isTransfer(input))
        && ((input.get(INPUT_AT) == 0 && !isZeroWord(input, AMOUNT_AT))
            || (isRoute(input) && input.get(OUTPUT_AT) != 0));
  }

  /** Decodes a bridge's message that takes a wrapped ERC-20 token home, with or without calls. */
  static Optional<HomeTransfer> homeTransferIn(
      MailboxMessage message, Address router, List<Address> bridges) {
    var data = message.data();
    if (!isCall(message, router) || !bridges.contains(addressBefore(CALL_HEAD, data))) {
      return Optional.empty();
    }
    var input = data.slice(CALL_HEAD, data.size());
    if (!(isRoute(input) || isTransfer(input))
        || input.get(INPUT_AT) == 0
        || isZeroWord(input, AMOUNT_AT)) {
      return Optional.empty();
    }
    var header = message.header();
    var bridge = addressBefore(CALL_HEAD, data);
    return Optional.of(addressBefore(AMOUNT_AT, input))
        .filter(token -> !token.equals(Address.ZERO))
        .map(token -> new HomeTransfer(header.source(), header.destination(), bridge, token));
  }

  /** Returns whether the response to a bridge's call, among these messages, brings tokens back. */
  static boolean hasProceeds(MailboxMessage call, List<MailboxMessage> messages) {
    var hash = Keccak256.hash(call.header().session().bytes().concat(call.data()));
    var head = Bytes.of(new byte[] {RETURN}).concat(hash.bytes());
    return messages.stream()
        .filter(it -> it.header().source().equals(call.header().destination()))
        .filter(it -> it.header().sender().equals(call.header().receiver()))
        .map(MailboxMessage::data)
        .filter(data -> data.size() >= head.size() + AbiWord.SIZE)
        .anyMatch(
            data -> data.slice(0, head.size()).equals(head) && !isZeroWord(data, head.size()));
  }

  private static boolean isRoute(Bytes input) {
    return TOKEN_BRIDGE.isCallOf("receiveCall", input) && input.size() >= BRIDGE_HEAD;
  }

  private static boolean isTransfer(Bytes input) {
    return TOKEN_BRIDGE.isCallOf("receiveTokens", input) && input.size() >= OUTPUT_AT;
  }

  private static boolean isZeroWord(Bytes data, int start) {
    return data.slice(start, start + AbiWord.SIZE).equals(Hash32.ZERO.bytes());
  }

  private static boolean isCall(MailboxMessage message, Address router) {
    var data = message.data();
    return message.header().sender().equals(router)
        && message.header().receiver().equals(router)
        && message.header().label().isEmpty()
        && data.size() >= CALL_HEAD
        && (data.get(0) == CALL || data.get(0) == POST);
  }

  private static List<RoutedCall> listedIn(Bytes input, Address bridge) {
    var calls = new ArrayList<RoutedCall>();
    for (var at = BRIDGE_HEAD; at + LISTED_CALL_HEAD <= input.size(); ) {
      var start = at + LISTED_CALL_HEAD + (input.get(at + 42) == EXACT_AMOUNT ? AbiWord.SIZE : 0);
      var end = start + ((input.get(at + 43) & 0xff) << 8 | (input.get(at + 44) & 0xff));
      if (end <= input.size()) {
        calls.add(
            new RoutedCall(
                bridge, addressBefore(at + 20, input), selectorAt(0, input.slice(start, end))));
      }
      at = end;
    }
    return calls;
  }

  private static Address addressBefore(int end, Bytes data) {
    return new Address(data.slice(end - 20, end));
  }

  private static Bytes selectorAt(int start, Bytes data) {
    return data.slice(start, Math.min(data.size(), start + Abi.SELECTOR_SIZE));
  }
}
