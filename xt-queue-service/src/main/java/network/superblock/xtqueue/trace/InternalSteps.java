package network.superblock.xtqueue.trace;

import java.util.List;
import network.superblock.api.xt.XtTrace.Outcome;
import network.superblock.api.xt.XtTrace.Step;
import network.superblock.api.xt.XtTrace.TracedCall;
import network.superblock.ethereum.Bytes;

/**
 * Marks the bookkeeping of the network's own contracts in a trace, so that a reader can fold it
 * away. What such a contract does for its user stays visible: the calls that the user has listed,
 * the calls on other rollups, and the call that has made it fail.
 */
final class InternalSteps {

  private static final int SELECTOR_SIZE = 4;

  private InternalSteps() {}

  /**
   * Marks the steps that stand for a call which one of the network's contracts has made.
   *
   * @param callsNetwork whether the called contract is also one of the network's
   */
  static List<Step> mark(CallFrame caller, int index, boolean callsNetwork, List<Step> steps) {
    var call = caller.calls().get(index);
    if (isRequested(call, caller.input())) {
      return steps;
    }
    var mayBeTheCause = caller.hasFailed() && index == caller.calls().size() - 1;
    return steps.stream()
        .map(step ->
            mayBeTheCause && step.call() != null && step.call().outcome() != Outcome.RETURNED
                ? step
                : hide(step, caller, /* withContents= */ !callsNetwork))
        .toList();
  }

  /** Returns whether the caller's own calldata names the call's target and function. */
  private static boolean isRequested(CallFrame call, Bytes request) {
    var selector = call.input().slice(0, Math.min(SELECTOR_SIZE, call.input().size()));
    var text = request.toHex();
    return text.contains(call.to().bytes().toHex()) && text.indexOf(selector.toHex(), 1) >= 0;
  }

  private static Step hide(Step step, CallFrame caller, boolean withContents) {
    var call = step.call();
    if (call != null && !call.chainId().equals(caller.chain())) {
      return step;
    }
    if (call != null && withContents) {
      var steps = call.steps().stream().map(inner -> hide(inner, caller, true)).toList();
      call = withSteps(call, steps);
    }
    return new Step(call, step.event(), true);
  }

  private static TracedCall withSteps(TracedCall call, List<Step> steps) {
    return new TracedCall(
        call.chainId(),
        call.type(),
        call.address(),
        call.contract(),
        call.function(),
        call.arguments(),
        call.value(),
        call.gasUsed(),
        call.outcome(),
        call.result(),
        steps);
  }
}
