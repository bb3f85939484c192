// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.13;

import {ICallRouter} from "../contracts/ICallRouter.sol";
import {IMailbox, MAILBOX_CLOSED} from "../contracts/IMailbox.sol";
import {cheats} from "./Cheatcodes.sol";

/// @dev The running xT's state on one rollup.
/// @param waitsFor the rollup whose calls this leg currently accepts; zero for any, and its own id for none
struct Leg {
    uint256 chainId;
    uint256 fork;
    address sender;
    uint256 waitsFor;
    uint256 messages;
    uint256 size;
}

/// @dev The cross-rollup view calls that the running xT has prefetched.
/// @param missing the last view request that had no prefetched result
/// @param refusal the error with which each view reverts now, or zero
struct FetchedViews {
    bytes[] requests;
    bytes[] results;
    bytes missing;
    bytes4 refusal;
}

/// @dev The state of the running xT. `legs` is empty between xTs.
/// @param home the fork on which the xT begins
struct RunningXt {
    Leg[] legs;
    uint256 home;
    uint256 calls;
    bool hasFailed;
    bytes failure;
    FetchedViews views;
}

/// @dev The address to which the real router's code is copied.
address constant REAL_ROUTER = address(uint160(uint256(keccak256("superblock router"))));

/// @dev Stores the xT's state as a mocked call's return value, which survives a revert, unlike storage.
function save(RunningXt memory xt) {
    cheats.mockCall(REAL_ROUTER, "running xT", abi.encode(xt));
}

function load() view returns (RunningXt memory xt) {
    (bool isSaved, bytes memory saved) = REAL_ROUTER.staticcall("running xT");
    if (isSaved) xt = abi.decode(saved, (RunningXt));
}

function revertWith(bytes memory reason) pure {
    assembly ("memory-safe") {
        revert(add(reason, 32), mload(reason))
    }
}

/// @title Replaces the router in tests, and switches forks where the router would send a message.
/// @dev The proxies and the bridge keep their real code, and so their checks.
contract ForkRouter {
    /// @notice The test has not added this rollup.
    error UnknownRollup(uint256 chainId);

    /// @notice The called rollup is not waiting for the caller: the calls form a cycle, or a one-way `post` calls back.
    error CallNotServed(uint256 from, uint256 to);

    /// @notice A leg receives at most 32 messages, with 22,000 bytes in all.
    error InboxFull(uint256 chainId);

    /// @notice A contract has caught a revert that came after a call to another rollup, which cannot be undone alone.
    error CallUndone();

    /// @notice The call has reached no other rollup, so it is no xT. Is the right rollup selected?
    error NoOtherRollupCalled();

    /// @notice The target does not exist on the rollup that is called.
    error AddressEmptyCode(address target);

    uint256 private constant CALL_HEAD = 41;
    uint256 private constant RETURN_HEAD = 33;
    uint256 private constant REQUEST_HEAD = 48;
    uint256 private constant VIEW_LABEL = 4;

    /// @dev A storage gap for the real router, whose code runs by delegatecall.
    uint256[64] private _reserved;

    /// @dev Counts cross-rollup calls. Unlike `RunningXt.calls`, it is rolled back by a revert.
    uint256 public calls;

    fallback(bytes calldata input) external returns (bytes memory) {
        (bool succeeded, bytes memory output) = REAL_ROUTER.delegatecall(input);
        if (!succeeded) revertWith(output);
        return output;
    }

    function forward(uint256 chainId, address target, address caller, bytes calldata data)
        external
        returns (bytes memory)
    {
        if (msg.sender != caller && msg.sender != ICallRouter(address(this)).proxyOf(chainId, target)) {
            revert ICallRouter.NotAProxy(msg.sender);
        }
        return _carry(chainId, caller, abi.encodePacked(target, data), true);
    }

    function post(uint256 chainId, address target, bytes calldata data) external {
        _carry(chainId, msg.sender, abi.encodePacked(target, data), false);
    }

    /// @notice Prefetches cross-rollup views, as the real router's `runViews` and `readViewResults` do together.
    function fetch(bytes[] calldata requests) external {
        RunningXt memory xt = load();
        if (requests.length > 8) revert ICallRouter.TooManyViews();
        xt.views.refusal = ICallRouter.ViewCrossesAgain.selector;
        save(xt);
        xt.views = FetchedViews(requests, new bytes[](requests.length), "", 0);
        for (uint256 i = 0; i < requests.length; i++) xt.views.results[i] = _runView(xt, requests[i]);
        save(xt);
    }

    /// @dev Returns a prefetched view's result. It can record a missing view, as cheatcodes work in static calls.
    function lookUp(bytes calldata request) external returns (bytes memory) {
        RunningXt memory xt = load();
        require(xt.legs.length > 0, MAILBOX_CLOSED);
        if (xt.views.refusal != 0) revertWith(abi.encodePacked(xt.views.refusal));
        _requireSize(request.length - REQUEST_HEAD, 848);
        for (uint256 i = 0; i < xt.views.requests.length; i++) {
            if (keccak256(xt.views.requests[i]) == keccak256(request)) return xt.views.results[i];
        }
        xt.views.missing = request;
        save(xt);
        revert ICallRouter.ViewMissing(request);
    }

    function select(uint256 fork) external {
        cheats.selectFork(fork);
    }

    function _runView(RunningXt memory xt, bytes calldata request) private returns (bytes memory result) {
        (Leg memory here, Leg memory there) = (_leg(xt, cheats.getChainId()), _leg(xt, uint64(bytes8(request))));
        address caller = address(bytes20(request[8:]));
        result = _callThere(here, there, caller, request[28:], true);
        _requireSize(result.length, 1024);
        _deliver(xt, here, VIEW_LABEL + result.length);
    }

    function _requireSize(uint256 size, uint256 limit) private pure {
        if (size > limit) revert ICallRouter.ViewTooLarge(size, limit);
    }

    function _carry(uint256 chainId, address caller, bytes memory targetAndData, bool waits)
        private
        returns (bytes memory output)
    {
        RunningXt memory xt = load();
        require(xt.legs.length > 0, MAILBOX_CLOSED);
        (Leg memory here, Leg memory there) = (_leg(xt, cheats.getChainId()), _leg(xt, chainId));
        uint256 waited = there.waitsFor;
        if (chainId == here.chainId) revert IMailbox.InvalidRecipientChain(chainId);
        if (waited != 0 && waited != here.chainId) {
            _abort(xt, abi.encodeWithSelector(CallNotServed.selector, here.chainId, chainId));
        }
        _deliver(xt, there, CALL_HEAD + targetAndData.length - 20);
        calls++;
        xt.calls++;
        xt.views.refusal = ICallRouter.ViewAfterMessage.selector;
        here.waitsFor = waits ? chainId : here.chainId;
        there.waitsFor = chainId;
        save(xt);

        output = _callThere(here, there, caller, targetAndData, false);

        xt = load();
        here = _leg(xt, here.chainId);
        if (waits) _deliver(xt, here, RETURN_HEAD + output.length);
        here.waitsFor = here.chainId;
        _leg(xt, chainId).waitsFor = waited;
        save(xt);
    }

    function _callThere(Leg memory here, Leg memory there, address caller, bytes memory targetAndData, bool isView)
        private
        returns (bytes memory)
    {
        address target = address(bytes20(targetAndData));
        if (target == address(this)) _abort(load(), abi.encodeWithSelector(ICallRouter.RouterIsNoTarget.selector));
        _switchTo(there.fork);
        address proxy = ICallRouter(address(this)).createProxy(here.chainId, caller);
        // Check for code here, because Forge would replace the proxy's error with misleading advice.
        (bool succeeded, bytes memory output) = (false, abi.encodeWithSelector(AddressEmptyCode.selector, target));
        if (target.code.length > 0) {
            cheats.prank(address(this), there.sender);
            (succeeded, output) = isView ? proxy.staticcall{gas: 300_000}(targetAndData) : proxy.call(targetAndData);
        }
        _switchTo(here.fork);
        if (!succeeded) _abort(load(), output);
        return output;
    }

    /// @dev Forge copies the `tx.origin` account to the next fork, so switch with an origin other than the user.
    function _switchTo(uint256 fork) private {
        cheats.prank(address(this), address(this));
        this.select(fork);
    }

    function _deliver(RunningXt memory xt, Leg memory to, uint256 size) private {
        to.messages++;
        to.size += size;
        if (to.messages > 32 || to.size > 22_000) _abort(xt, abi.encodeWithSelector(InboxFull.selector, to.chainId));
    }

    function _leg(RunningXt memory xt, uint256 chainId) private returns (Leg memory leg) {
        for (uint256 i = 0; i < xt.legs.length; i++) {
            if (xt.legs[i].chainId == chainId) return xt.legs[i];
        }
        _abort(xt, abi.encodeWithSelector(UnknownRollup.selector, chainId));
    }

    /// @dev The first failure ends the xT, even if a contract catches this revert.
    function _abort(RunningXt memory xt, bytes memory reason) private {
        if (!xt.hasFailed) (xt.hasFailed, xt.failure) = (true, reason);
        save(xt);
        revertWith(reason);
    }
}
