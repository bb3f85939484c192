package network.superblock.xtqueue.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReason.FailedCall;
import network.superblock.api.xt.XtReason.RouteCall;
import network.superblock.api.xt.XtTrace;
import network.superblock.api.xt.XtTrace.Outcome;
import network.superblock.api.xt.XtTrace.Step;
import network.superblock.api.xt.XtTrace.TracedCall;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.MailboxView;
import network.superblock.contracts.RoutedCall;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiReader;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.jspecify.annotations.Nullable;

/**
 * Joins the traces of an xT's transactions into one tree. The router carries a call to another
 * rollup as a mailbox message, so the tree shows the call's execution in place of the mailbox write
 * that sent it. The router's and the proxies' own calls are hidden. Does no I/O, and is used once.
 */
final class CallTree {

  private static final int SELECTOR_SIZE = 4;

  /** Identifies a message between two routers. */
  private record Message(ChainId source, ChainId destination, Hash32 session, Bytes data) {}

  private final List<CallFrame> transactions;
  private final Address mailbox;
  private final Address router;
  private final Address proxyCode;
  private final CallDecoder decoder;

  /** The execution of the call that each mailbox write has sent to another rollup. */
  private final IdentityHashMap<CallFrame, CallFrame> executions = new IdentityHashMap<>();

  /** The executions that the tree shows at their caller. */
  private final Set<CallFrame> moved = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The message that each execution of a call from another rollup has received. */
  private final IdentityHashMap<CallFrame, Message> messages = new IdentityHashMap<>();

  private boolean isTruncated;

  /**
   * Matches the calls that the transactions have sent with those that they have executed.
   *
   * @param isTruncated whether transactions are missing
   */
  CallTree(
      List<CallFrame> transactions, boolean isTruncated, Address mailbox, CallDecoder decoder) {
    this.transactions =
        transactions.stream().map(it -> it.withClonesMerged(decoder::callsClone)).toList();
    this.mailbox = mailbox;
    this.router = CallRouterContract.address(mailbox);
    this.proxyCode = CallRouterContract.proxyCode(router);
    this.decoder = decoder;
    var all = this.transactions.stream().flatMap(it -> it.withInnerCalls().stream()).toList();
    this.isTruncated = isTruncated || !all.stream().allMatch(CallFrame::isComplete);
    var received = new HashMap<Message, CallFrame>();
    all.forEach(call -> findExecutions(call.calls(), received));
    received.forEach((message, execution) -> messages.put(execution, message));
    for (var call : all) {
      // Each execution has one position, so a forged trace cannot make the tree grow or loop.
      messageOf(call, MailboxView.WRITE)
          .map(received::remove)
          .ifPresent(it -> executions.put(call, it));
    }
    moved.addAll(executions.values());
  }

  /**
   * Returns the tree.
   *
   * @param reason why the xT would not commit, or null; the trace adds the failed call to it
   */
  XtTrace toTrace(boolean isSimulated, @Nullable XtReason reason) {
    var calls = new ArrayList<TracedCall>();
    for (var transaction : transactions) {
      var steps = stepsIn(transaction, 1);
      if (!steps.isEmpty() || !onlyServes(transaction)) {
        calls.add(decoder.describe(transaction, steps));
      }
    }
    var explained = reason == null ? null : failedCall(reason).map(reason::with).orElse(reason);
    return new XtTrace(isSimulated, calls, explained, isTruncated);
  }

  private boolean onlyServes(CallFrame transaction) {
    return transaction.to().equals(router)
        && (transaction.hasFailed()
            ? transaction.cause().filter(moved::contains).isPresent()
            : transaction.calls().stream().anyMatch(moved::contains));
  }

  private Optional<FailedCall> failedCall(XtReason reason) {
    return transactions.stream()
        .filter(it -> reason.chains().contains(it.chain()))
        .filter(it -> decoder.outcomeOf(it) == Outcome.REVERTED)
        .findFirst()
        .map(this::failedCallIn);
  }

  private FailedCall failedCallIn(CallFrame transaction) {
    var origin = transaction.origin();
    // A call to an address without code succeeds, and its caller then reverts.
    var call =
        origin
            .lastCall()
            .filter(last -> decoder.outcomeOf(last) == Outcome.NO_CODE)
            .filter(_ -> origin.isBareRevert() || origin.to().equals(proxyCode))
            .orElse(origin);
    var it = decoder.describe(call, List.of());
    return new FailedCall(
        it.chainId(),
        it.address(),
        it.contract(),
        it.function(),
        it.result(),
        routeCallIn(transaction, List.of()).orElse(null));
  }

  /**
   * Follows a failure inwards to the first call that a route lists.
   *
   * @param listed the calls of the route that {@code frame} runs in; empty outside a route
   */
  private Optional<RouteCall> routeCallIn(CallFrame frame, List<RoutedCall> listed) {
    var route = Optional.ofNullable(messages.get(frame)).map(this::routeIn).orElse(listed);
    var cause = frame.cause();
    if (cause.isEmpty()) {
      return Optional.empty();
    }
    // Between the listed calls, the remote account reads balances and sets allowances.
    var made = 0;
    for (var call : frame.calls()) {
      made += made < route.size() && isListedAs(call, route.get(made)) ? 1 : 0;
    }
    return made > 0 && isListedAs(cause.get(), route.get(made - 1))
        ? Optional.of(new RouteCall(made, decoder.describe(cause.get(), List.of()).function()))
        : routeCallIn(cause.get(), route);
  }

  private static boolean isListedAs(CallFrame call, RoutedCall listed) {
    var input = call.input();
    return call.type().equals("CALL")
        && call.to().equals(listed.app())
        && input.slice(0, Math.min(SELECTOR_SIZE, input.size())).equals(listed.selector());
  }

  /** Lists the calls of the route that a message carries; empty for any other message. */
  private List<RoutedCall> routeIn(Message message) {
    var header =
        new MailboxHeader(
            message.source(),
            message.destination(),
            router,
            router,
            message.session(),
            Bytes.EMPTY);
    var bridges = AppContracts.all(mailbox).stream().map(AppContracts::bridge).toList();
    var calls =
        RoutedCall.of(
            new MailboxMessage(header, message.data()),
            router,
            bridges,
            CallRouterContract.adapter(mailbox));
    return calls.stream()
            .anyMatch(it -> bridges.contains(it.target()) && !it.app().equals(it.target()))
        ? calls
        : List.of();
  }

  /** After the router has read a message, it may create a proxy, and then calls that proxy. */
  private void findExecutions(List<CallFrame> calls, Map<Message, CallFrame> received) {
    var read = Optional.<Message>empty();
    for (var call : calls) {
      if (call.to().equals(mailbox)) {
        read = messageOf(call, MailboxView.READ);
      } else if (read.isPresent() && isProxyCall(call)) {
        received.put(read.get(), call);
        read = Optional.empty();
      }
    }
  }

  /** Returns the message, if the router has read or written one with this call of the mailbox. */
  private Optional<Message> messageOf(CallFrame call, Bytes selector) {
    var input = call.input();
    if (!isMailboxAccess(call)
        || call.hasFailed()
        || input.size() < SELECTOR_SIZE
        || !input.slice(0, SELECTOR_SIZE).equals(selector)) {
      return Optional.empty();
    }
    try {
      var arguments = new AbiReader(input.slice(SELECTOR_SIZE, input.size()));
      var peer = AbiReader.chain(arguments.word(0));
      var session = arguments.word(2);
      return Optional.of(
          selector.equals(MailboxView.WRITE)
              ? new Message(call.chain(), peer, session, arguments.bytes(4))
              : new Message(peer, call.chain(), session, new AbiReader(call.output()).bytes(0)));
    } catch (MalformedAbiException _) {
      return Optional.empty();
    }
  }

  private boolean isMailboxAccess(CallFrame call) {
    return call.from().equals(router) && call.to().equals(mailbox);
  }

  private boolean isProxyCall(CallFrame call) {
    return call.calls().size() == 1 && call.calls().getFirst().to().equals(proxyCode);
  }

  private List<Step> stepsIn(CallFrame call, int depth) {
    var steps = new ArrayList<Step>();
    if (depth >= CallFrame.MAX_DEPTH) {
      isTruncated |= !call.calls().isEmpty();
      return steps;
    }
    var isFolded = decoder.callsNetwork(call);
    var logs = new ArrayDeque<CallFrame.Log>(call.to().equals(router) ? List.of() : call.logs());
    for (var i = 0; i <= call.calls().size(); i++) {
      var isEnd = i == call.calls().size();
      while (!logs.isEmpty() && (isEnd || logs.getFirst().position() <= i)) {
        var event = decoder.describe(call, logs.removeFirst().log());
        steps.add(new Step(null, event, isFolded ? true : null));
      }
      if (!isEnd && !moved.contains(call.calls().get(i))) {
        var inner = call.calls().get(i);
        var shown = shown(inner, depth + 1);
        steps.addAll(
            isFolded ? InternalSteps.mark(call, i, decoder.callsNetwork(inner), shown) : shown);
      }
    }
    return steps;
  }

  /** Returns what stands for an inner call in the tree: itself, its contents, or nothing. */
  private List<Step> shown(CallFrame call, int depth) {
    var execution = executions.get(call);
    if (execution != null) {
      return shown(execution, depth);
    }
    var toRouter = call.to().equals(router);
    if (isMailboxAccess(call)
        || (call.from().equals(router) && call.isCreation())
        || (toRouter && CallRouterContract.isProbe(call.input()))) {
      return List.of();
    }
    var steps = stepsIn(call, depth);
    var carriesCall = isProxyCall(call) || (toRouter && CallRouterContract.isForward(call.input()));
    var isTransparent =
        call.to().equals(proxyCode)
            || (carriesCall
                && steps.stream()
                    .flatMap(step -> Stream.ofNullable(step.call()))
                    .anyMatch(
                        it -> call.from().equals(router) || !it.chainId().equals(call.chain())));
    return isTransparent ? steps : List.of(new Step(decoder.describe(call, steps), null, null));
  }
}
