package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ERC7786_ADAPTER;
import static network.superblock.contracts.ContractArtifact.TOKEN_BRIDGE;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * A cross-rollup contract call, decoded from a mailbox message of the CallRouter contract.
 * CallRouter.sol and TokenBridge.sol describe the encodings.
 *
 * @param target the contract that CallRouter calls
 * @param app the final recipient if the target only forwards the call, as the token bridge does;
 *     otherwise the target
 * @param selector the first bytes of the app's input, four at most
 */
public record RoutedCall(Address target, Address app, Bytes selector) {

  private static final byte CALL = 0;
  private static final byte POST = 2;
  private static final int CALL_HEAD = 41;
  private static final int BRIDGE_HEAD = 126;
  private static final int RECIPIENT_END = 100;
  private static final Bytes RECEIVE_MESSAGE = ContractArtifact.TOKEN.selector("receiveMessage");

  /** Decodes a cross-rollup contract call from a mailbox message; empty for other messages. */
  public static Optional<RoutedCall> of(
      MailboxMessage message, Address router, Address bridge, Address adapter) {
    var data = message.data();
    if (!message.header().sender().equals(router)
        || !message.header().receiver().equals(router)
        || !message.header().label().isEmpty()
        || data.size() < CALL_HEAD
        || (data.get(0) != CALL && data.get(0) != POST)) {
      return Optional.empty();
    }
    var target = addressBefore(CALL_HEAD, data);
    var input = data.slice(CALL_HEAD, data.size());
    if (target.equals(bridge)
        && TOKEN_BRIDGE.isCallOf("receiveCall", input)
        && input.size() >= BRIDGE_HEAD) {
      var app = addressBefore(BRIDGE_HEAD, input);
      var call = new RoutedCall(target, app, selectorAt(BRIDGE_HEAD, input));
      return Optional.of(
          app.equals(RouteContract.ADDRESS)
              ? call.unwrapRoute(input.slice(BRIDGE_HEAD, input.size()))
              : call);
    }
    if (target.equals(adapter)
        && ERC7786_ADAPTER.isCallOf("deliver", input)
        && input.size() >= RECIPIENT_END) {
      var app = addressBefore(RECIPIENT_END, input);
      return Optional.of(new RoutedCall(target, app, RECEIVE_MESSAGE));
    }
    return Optional.of(new RoutedCall(target, target, selectorAt(0, input)));
  }

  /**
   * Returns true for the token bridge's {@code createWrapper} call, which deploys a wrapped token
   * on the destination rollup before that token's first transfer.
   */
  public boolean createsWrapper() {
    return selector.equals(TOKEN_BRIDGE.selector("createWrapper"));
  }

  /**
   * Finds the real target of a cross-rollup call that goes through the forwarding contract Route.
   * Returns any other call unchanged.
   */
  private RoutedCall unwrapRoute(Bytes input) {
    if (!ContractArtifact.ROUTE.isCallOf("run", input)) {
      return this;
    }
    try {
      var values = new AbiValues(input.slice(Abi.SELECTOR_SIZE, input.size())).nested();
      for (var skipped = 0; skipped < 3; skipped++) {
        var _ = values.word();
      }
      return new RoutedCall(target, values.address(), selectorAt(0, values.bytes()));
    } catch (AbiMismatchException _) {
      return this;
    }
  }

  private static Address addressBefore(int end, Bytes data) {
    return new Address(data.slice(end - 20, end));
  }

  private static Bytes selectorAt(int start, Bytes data) {
    return data.slice(start, Math.min(data.size(), start + Abi.SELECTOR_SIZE));
  }
}
