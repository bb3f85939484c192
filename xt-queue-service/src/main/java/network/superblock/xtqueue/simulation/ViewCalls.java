package network.superblock.xtqueue.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.CallRouterContract.ViewRequest;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;

/**
 * Collects an xT's read-only calls to other rollups, and prepends to its legs the transactions that
 * fetch the results. Only one rollup per xT may make such calls. See docs/apps/calls.md, "Views".
 */
final class ViewCalls {

  private final Address router;
  private final List<ViewRequest> requests = new ArrayList<>();
  private Optional<ChainId> home = Optional.empty();

  ViewCalls(Address router) {
    this.router = router;
  }

  /**
   * Returns the view calls to other rollups whose results a simulated leg still needs. The router
   * contract reports them in the leg's revert or return data.
   */
  static List<ViewRequest> missingViewsIn(SimulatedLeg response) {
    var data =
        response.result() instanceof SimulationResult.Failed(var refusal)
            ? Stream.of(refusal.revertData())
            : response.transactions().stream().map(SimulatedLeg.CallResult::returnData);
    return data.flatMap(it -> CallRouterContract.missingViewsIn(it).stream()).toList();
  }

  /**
   * Records a view call that one rollup makes to another. Returns false if it is a duplicate,
   * exceeds the limit per xT, or is not allowed from this rollup.
   */
  boolean add(ChainId requester, ViewRequest request) {
    if (!home.orElse(requester).equals(requester)
        || request.chain().equals(requester)
        || requests.contains(request)
        || requests.size() == CallRouterContract.MAX_VIEW_REQUESTS) {
      return false;
    }
    home = Optional.of(requester);
    return requests.add(request);
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /**
   * Prepends a router call to a leg if the xT makes view calls across rollups. On a called rollup
   * it executes the views, and on the calling rollup it receives their results.
   */
  List<UnsignedCall> before(List<UnsignedCall> calls, ChainId chain, Address signer) {
    var own = requests.stream().filter(it -> it.chain().equals(chain)).toList();
    if (own.isEmpty() && !home.equals(Optional.of(chain))) {
      return calls;
    }
    var data =
        own.isEmpty()
            ? CallRouterContract.readViewResults(requests)
            : CallRouterContract.runViews(home.orElseThrow(), own);
    var idle = UnsignedCall.of(signer, router, CallRouterContract.serve(List.of()));
    var rest = calls.stream().skip(calls.getFirst().equals(idle) ? 1 : 0);
    return Stream.concat(Stream.of(UnsignedCall.of(signer, router, data)), rest).toList();
  }
}
