// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.13;

import {ICallRouter} from "../contracts/ICallRouter.sol";
import {ITokenBridge} from "../contracts/ITokenBridge.sol";
import {cheats} from "./Cheatcodes.sol";
import {DEVNET_BRIDGE, DEVNET_ROUTER} from "./Devnet.sol";
import {ForkRouter, Leg, load, REAL_ROUTER, revertWith, RunningXt, save} from "./ForkRouter.sol";

/// @title A base for forge tests in which each rollup is a fork of its own.
/// @notice See docs/apps/testing.md, which also lists what such a test cannot show.
abstract contract Rollups {
    /// @notice This account is `tx.origin` on the rollups that an xT calls. On the network it can be anybody.
    address internal constant SERVER = address(uint160(uint256(keccak256("superblock server"))));

    /// @notice For a network other than the devnet, set `router` and `bridge` before you add a rollup.
    ICallRouter internal router = ICallRouter(DEVNET_ROUTER);
    ITokenBridge internal bridge = ITokenBridge(DEVNET_BRIDGE);

    Leg[] private _idleLegs;

    /// @notice Adds the rollups 77777 and 88888 of the devnet at `SUPERBLOCK_URL`, and selects the first.
    function addDevnet() internal returns (uint256 a, uint256 b) {
        string memory url = cheats.envOr("SUPERBLOCK_URL", "http://127.0.0.1:8080");
        b = addRollup(string.concat(url, "/rpc/88888"));
        a = addRollup(string.concat(url, "/rpc/77777"));
    }

    /// @notice Forks a rollup at its newest block, and selects it. Nothing is ever sent to the rollup.
    /// @param url its JSON-RPC address, or a name from `rpc_endpoints` in foundry.toml
    function addRollup(string memory url) internal returns (uint256 chainId) {
        uint256 fork = cheats.createSelectFork(url);
        chainId = cheats.getChainId();
        require(address(bridge).code.length > 0, "This rollup is of another network. Set `router` and `bridge` first.");
        if (_idleLegs.length == 0) {
            cheats.etch(REAL_ROUTER, address(router).code);
            cheats.etch(address(router), type(ForkRouter).runtimeCode);
            cheats.makePersistent(address(router), REAL_ROUTER);
            cheats.allowCheatcodes(address(router));
        }
        _idleLegs.push(Leg(chainId, fork, SERVER, 0, 0, 0));
    }

    /// @notice Selects the rollup on which the test deploys, reads and begins its xTs.
    function on(uint256 chainId) internal {
        for (uint256 i = 0; i < _idleLegs.length; i++) {
            if (_idleLegs[i].chainId == chainId) return cheats.selectFork(_idleLegs[i].fork);
        }
        revert ForkRouter.UnknownRollup(chainId);
    }

    /// @notice Runs a call as an xT, and returns its result. An abort fails the test with its reason.
    function xt(address from, address to, bytes memory data) internal returns (bytes memory) {
        (bool commits, bytes memory output) = tryXt(from, to, 0, data);
        if (!commits) revertWith(output);
        return output;
    }

    /// @notice Runs a call as an xT. An abort leaves no trace on any rollup. As in the queue's `prepare`, the call runs
    /// once more for each cross-rollup view.
    /// @param value in wei, from the balance of `from`
    /// @return commits whether it has succeeded everywhere
    /// @return output the call's result, or the revert data of the first failure on any rollup
    function tryXt(address from, address to, uint256 value, bytes memory data)
        internal
        returns (bool commits, bytes memory output)
    {
        bytes[] memory requests;
        while (true) {
            uint256[] memory snapshots = _begin(from);
            // Skip `fetch` if there are no views, because `vm.expectEmit` applies only to the next call.
            commits = requests.length == 0;
            if (!commits) (commits, output) = address(router).call(abi.encodeCall(ForkRouter.fetch, (requests)));
            if (commits) {
                cheats.prank(from, from);
                (commits, output) = to.call{value: value}(data);
            }
            RunningXt memory ended = load();
            bool lacksView = _showsViewMissing(output, ended.views.missing);
            (commits, output) = _verdict(ended, commits, output);
            _endXt(ended, snapshots, commits && !lacksView);
            if (!lacksView) break;
            requests = _withRequest(requests, ended.views.missing);
        }
    }

    /// @dev Checks for a `ViewMissing` error in the call's result or revert data, as the real network does.
    function _showsViewMissing(bytes memory output, bytes memory request) private pure returns (bool shows) {
        if (request.length == 0) return false;
        bytes memory reason = abi.encodeWithSelector(ICallRouter.ViewMissing.selector, request);
        bytes32 wanted = keccak256(reason);
        for (uint256 i = 0; !shows && i + reason.length <= output.length; i++) {
            assembly ("memory-safe") {
                shows := eq(keccak256(add(add(output, 32), i), mload(reason)), wanted)
            }
        }
    }

    function _withRequest(bytes[] memory requests, bytes memory next) private pure returns (bytes[] memory all) {
        all = new bytes[](requests.length + 1);
        for (uint256 i = 0; i < requests.length; i++) all[i] = requests[i];
        all[requests.length] = next;
    }

    function _endXt(RunningXt memory ended, uint256[] memory snapshots, bool commits) private {
        for (uint256 i = snapshots.length; !commits && i > 0; i--) {
            cheats.selectFork(ended.legs[i - 1].fork);
            cheats.revertToState(snapshots[i - 1]);
        }
        cheats.selectFork(ended.home);
        RunningXt memory none;
        save(none);
    }

    function _verdict(RunningXt memory ended, bool succeeded, bytes memory output)
        private
        view
        returns (bool, bytes memory)
    {
        if (ended.hasFailed) return (false, ended.failure);
        if (!succeeded) return (false, output);
        if (ForkRouter(address(router)).calls() != ended.calls) {
            return (false, abi.encodeWithSelector(ForkRouter.CallUndone.selector));
        }
        for (uint256 i = 0; i < ended.legs.length; i++) {
            if (ended.legs[i].messages > 0) return (true, output);
        }
        return (false, abi.encodeWithSelector(ForkRouter.NoOtherRollupCalled.selector));
    }

    /// @dev Starts an xT and snapshots every fork, because a snapshot covers only the selected one.
    function _begin(address from) private returns (uint256[] memory snapshots) {
        uint256 home = cheats.activeFork();
        Leg[] memory legs = _idleLegs;
        snapshots = new uint256[](legs.length);
        for (uint256 i = 0; i < legs.length; i++) {
            cheats.selectFork(legs[i].fork);
            snapshots[i] = cheats.snapshotState();
            if (legs[i].fork == home) (legs[i].sender, legs[i].waitsFor) = (from, legs[i].chainId);
        }
        RunningXt memory begun;
        (begun.legs, begun.home, begun.calls) = (legs, home, ForkRouter(address(router)).calls());
        save(begun);
        cheats.selectFork(home);
    }
}
